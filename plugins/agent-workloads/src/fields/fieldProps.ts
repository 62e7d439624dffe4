import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';

/** A field's `ui:options`, which mostly name the other fields that it depends on. */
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
export type LinkedValues = {
  cluster?: string;
  namespace?: string;
  pipeline?: string;
  owner?: string;
  title?: string;
  /** The value of the `AgentWorkloadChanges` field. Empty until it has loaded. */
  basis?: string;
  delivery?: string;
};

/** Reads the values of the other fields. Their default names are cluster, namespace, pipeline, owner and title. */
export function readLinkedValues(
  form: unknown,
  sources: FormSources = {},
): LinkedValues {
  const values = new Map<string, unknown>(Object.entries(form ?? {}));
  const readString = (name: string) => {
    const value = values.get(name);
    return typeof value === 'string' && value !== '' ? value : undefined;
  };
  return {
    cluster: readString(sources.clusterField ?? 'cluster'),
    namespace: readString(sources.namespaceField ?? 'namespace'),
    pipeline: readString(sources.pipelineField ?? 'pipeline'),
    owner: readString(sources.ownerField ?? 'owner'),
    title: readString(sources.titleField ?? 'title'),
    basis: sources.basisField && (readString(sources.basisField) ?? ''),
    delivery: readString('delivery'),
  };
}

export const getLinkedValues = <T>({
  formContext,
  uiSchema,
}: FieldProps<T>): LinkedValues =>
  readLinkedValues(formContext?.formData, uiSchema['ui:options']);

/** The deliveries that write to the cluster. */
export const APPLYING_DELIVERIES = ['apply', 'repository'];

/** Values of `AgentWorkloadChanges` that fail validation. */
export const UNREAD = '';
export const UNCONFIRMED = 'unconfirmed';
export const TAKEN = 'taken';
/** A change that is still loading. It looks like a version, because the schemas of released templates allow no new word. */
export const LOADING = 'ffffffff';

/** With this value the task applies nothing, but it can still open a pull request. */
export const UNREADABLE = 'unreadable';

/** The value of `AgentWorkloadChanges` for something that does not exist yet. */
export const NEW = 'new';

/** Whether the basis is a version hash, as opposed to a marker such as "new". */
export const isVersion = (basis = ''): boolean =>
  basis !== LOADING && /^[0-9a-f]{8}$/.test(basis);

/**
 * Whether the form is editing an existing environment or pipeline. If so, its
 * values must not overwrite a different one.
 */
export const isChange = ({ basis }: LinkedValues): boolean =>
  isVersion(basis) || basis === UNCONFIRMED || basis === LOADING;

/** Label, help and state of a field. The author of the template can change the texts. */
export function getTextFieldProps<T, O>(
  props: FieldExtensionComponentProps<T, O>,
  defaults: { title: string; help?: string },
) {
  const { schema, uiSchema, required, disabled, rawErrors } = props;
  return {
    id: props.idSchema.$id,
    label: schema.title ?? defaults.title,
    helperText:
      uiSchema['ui:description'] ?? schema.description ?? defaults.help,
    required: required ?? false,
    disabled: disabled || Boolean(uiSchema['ui:disabled']),
    error: rawErrors.length > 0,
  };
}
