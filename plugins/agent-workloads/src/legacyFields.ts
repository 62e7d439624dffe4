import {
  createScaffolderFieldExtension,
  type CustomFieldExtensionSchema,
  type FieldExtensionComponent,
  type FieldExtensionOptions,
} from '@backstage/plugin-scaffolder-react';
import {
  changes,
  clusterPicker,
  draft,
  entityPicker,
  argoNamespaceDelivery,
  argoNamespaceName,
  environmentPicker,
  environmentValue,
  repository,
  form,
  namedList,
  namespaceName,
  parameter,
  parameters,
  pipelineName,
  pipelinePicker,
  removal,
  secretPicker,
  servicePicker,
  summary,
  urls,
} from './fields/definitions';
import type { FormSources } from './fields/fieldProps';
import { agentWorkloadsPlugin } from './plugin';

/* Fields for software templates in apps of the old frontend system. Add them to `<ScaffolderFieldExtensions>`. */

const provide = <T>(
  field: Omit<FieldExtensionOptions<T, FormSources>, 'schema'> & {
    schema: { schema: CustomFieldExtensionSchema };
  },
): FieldExtensionComponent<T, FormSources> =>
  agentWorkloadsPlugin.provide(
    createScaffolderFieldExtension({ ...field, schema: field.schema.schema }),
  );

/**
 * A scaffolder field that selects a cluster. The value is its name.
 *
 * @public
 */
export const AgentWorkloadClusterPicker = provide(clusterPicker);
/**
 * A scaffolder field that selects an environment in the selected cluster. The
 * value is its namespace.
 *
 * @public
 */
export const AgentWorkloadEnvironmentPicker = provide(environmentPicker);
/**
 * A scaffolder field that selects a pipeline in the selected environment. The
 * value is its name.
 *
 * @public
 */
export const AgentWorkloadPipelinePicker = provide(pipelinePicker);
/**
 * A scaffolder field with an input for each parameter of the selected pipeline.
 *
 * @public
 */
export const AgentWorkloadParameters = provide(parameters);
/**
 * A scaffolder field for one text parameter of a pipeline. It warns of hidden
 * characters, and shows dots if the field's name is that of a secret.
 *
 * @public
 */
export const AgentWorkloadParameter = provide(parameter);
/**
 * A scaffolder field for the namespace of a new environment. It checks that the
 * name is valid and available as the user types.
 *
 * @public
 */
export const AgentWorkloadNamespaceName = provide(namespaceName);
/**
 * A scaffolder field that selects catalog entities, such as users and groups,
 * by name. The value is an entity ref, or a list of refs if the field's type is
 * `array`.
 *
 * @public
 */
export const AgentWorkloadEntityPicker = provide(entityPicker);
/**
 * A scaffolder field for the list of URLs that an agent should visit.
 *
 * @public
 */
export const AgentWorkloadUrls = provide(urls);
/**
 * A scaffolder field that previews the changes to an existing environment or
 * pipeline. The user can't continue until the preview has loaded, and must
 * confirm changes to the fields in its option `dataFields`.
 *
 * @public
 */
export const AgentWorkloadChanges = provide(changes);
/**
 * A scaffolder field for the name of a new pipeline. It warns if the name is
 * already in use.
 *
 * @public
 */
export const AgentWorkloadPipelineName = provide(pipelineName);
/**
 * A scaffolder field for a list of objects, each of which must have a unique
 * `name`.
 *
 * @public
 */
export const AgentWorkloadNamedList = provide(namedList);
/**
 * A scaffolder field that lists the effects of removing an environment. The
 * user confirms by typing its namespace.
 *
 * @public
 */
export const AgentWorkloadRemoval = provide(removal);
/**
 * A hidden scaffolder field that saves the form's values in the URL, so that
 * they survive a reload.
 *
 * @public
 */
export const AgentWorkloadDraft = provide(draft);
/**
 * A hidden scaffolder field that adds a summary of what will be changed or
 * removed to the review step.
 *
 * @public
 */
export const AgentWorkloadSummary = provide(summary);
/**
 * A scaffolder field that selects where a pipeline environment gets a service:
 * from the platform's shared instance, from the team's own server, or by
 * installing one. Name the field after the service, such as `s3` or `postgres`.
 * It offers only the options that the cluster supports.
 *
 * @public
 */
export const AgentWorkloadServicePicker = provide(servicePicker);
/**
 * A scaffolder field that selects a Secret for the step before a gate. It offers
 * those that were added to the chosen environment, never its services' or Git's.
 *
 * @public
 */
export const AgentWorkloadSecretPicker = provide(secretPicker);
/**
 * A scaffolder field for an optional setting of a pipeline environment. Its
 * placeholder shows the cluster's default, which applies if the field is left
 * empty.
 *
 * @public
 */
export const AgentWorkloadEnvironmentValue = provide(environmentValue);
/**
 * A scaffolder field that asks for a repository on any GitHub or GitLab host in
 * `integrations`, unless app-config names one for the cluster.
 *
 * @public
 */
export const AgentWorkloadRepository = provide(repository);
/**
 * A scaffolder field that lays out a whole template step, with rarely used
 * fields in collapsible sections.
 *
 * @public
 */
export const AgentWorkloadForm = provide(form);
/**
 * A scaffolder field for the name of a new Argo namespace, which must fit a pattern of the cluster.
 *
 * @public
 */
export const AgentWorkloadArgoNamespaceName = provide(argoNamespaceName);
/**
 * A scaffolder field for an Argo namespace's delivery. It offers `apply` only if that can work.
 *
 * @public
 */
export const AgentWorkloadArgoNamespaceDelivery = provide(
  argoNamespaceDelivery,
);
