import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';

/** Names of other fields in the form that this field depends on, and what it offers. */
export type FormSources = {
  clusterField?: string;
  namespaceField?: string;
  pipelineField?: string;
  ownerField?: string;
  titleField?: string;
  /** A field of the kind `AgentWorkloadChanges`. */
  basisField?: string;
  /** What the user must be allowed to do in an environment for the picker to offer it. */
  requires?: 'mayLaunch' | 'mayAddPipeline' | 'mayRemove';
};

/** Props of every field here. */
export type FieldProps<T> = FieldExtensionComponentProps<T, FormSources>;

/** Current values of the other fields. */
export type FormPlace = {
  cluster?: string;
  namespace?: string;
  pipeline?: string;
  owner?: string;
  title?: string;
  /** What `AgentWorkloadChanges` says of what exists. Empty if it was not asked. */
  basis?: string;
};

/** Reads the values of the other fields. Their default names are cluster, namespace, pipeline, owner and title. */
export function placeIn(form: unknown, sources: FormSources = {}): FormPlace {
  const values = new Map<string, unknown>(Object.entries(form ?? {}));
  const textOf = (name: string) => {
    const value = values.get(name);
    return typeof value === 'string' && value !== '' ? value : undefined;
  };
  return {
    cluster: textOf(sources.clusterField ?? 'cluster'),
    namespace: textOf(sources.namespaceField ?? 'namespace'),
    pipeline: textOf(sources.pipelineField ?? 'pipeline'),
    owner: textOf(sources.ownerField ?? 'owner'),
    title: textOf(sources.titleField ?? 'title'),
    basis: sources.basisField && (textOf(sources.basisField) ?? ''),
  };
}

export const placeOf = <T>({
  formContext,
  uiSchema,
}: FieldProps<T>): FormPlace =>
  placeIn(formContext?.formData, uiSchema['ui:options']);

/** Values of `AgentWorkloadChanges` with which the form does not go on. */
export const UNREAD = '';
export const UNCONFIRMED = 'unconfirmed';
export const TAKEN = 'taken';

/** The value of `AgentWorkloadChanges` for something that does not exist yet. */
export const NEW = 'new';

/** Programs and earlier tries have other words than the version of something. */
export const isVersion = (basis = ''): boolean => /^[0-9a-f]{8}$/.test(basis);

/** Whether the form has the values of something that exists. They must not replace those of something else. */
export const isChange = ({ basis }: FormPlace): boolean =>
  isVersion(basis) || basis === UNCONFIRMED;

/** Label, help and state of a field. The author of the template can change the texts. */
export function frameOf<T, O>(
  props: FieldExtensionComponentProps<T, O>,
  own: { title: string; help?: string },
) {
  const { schema, uiSchema, required, disabled, rawErrors } = props;
  return {
    id: props.idSchema.$id,
    label: schema.title ?? own.title,
    helperText: uiSchema['ui:description'] ?? schema.description ?? own.help,
    required: required ?? false,
    disabled: disabled || Boolean(uiSchema['ui:disabled']),
    error: rawErrors.length > 0,
  };
}
