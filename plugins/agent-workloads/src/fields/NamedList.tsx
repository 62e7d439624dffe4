import type { FieldProps } from './fieldProps';

/** List items that are identified by name. */
export type Named = Array<{ name?: string }>;

/** The standard array field. Its validator rejects duplicate names. */
export const NamedList = (props: FieldProps<Named>) => {
  const { ArrayField } = props.registry.fields;
  return ArrayField ? <ArrayField {...props} /> : null;
};
