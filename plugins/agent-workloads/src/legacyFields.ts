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
  environmentPicker,
  environmentValue,
  form,
  namedList,
  namespaceName,
  parameters,
  pipelineName,
  pipelinePicker,
  removal,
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

/** Form field for a cluster. @public */
export const AgentWorkloadClusterPicker = provide(clusterPicker);
/** Form field for an environment of the chosen cluster. @public */
export const AgentWorkloadEnvironmentPicker = provide(environmentPicker);
/** Form field for a pipeline of the chosen environment. @public */
export const AgentWorkloadPipelinePicker = provide(pipelinePicker);
/** Form field for the parameters of the chosen pipeline. @public */
export const AgentWorkloadParameters = provide(parameters);
/** Form field for the name of a new environment. @public */
export const AgentWorkloadNamespaceName = provide(namespaceName);
/** Form field for entities of the catalog, e.g. people and groups. It shows their names. @public */
export const AgentWorkloadEntityPicker = provide(entityPicker);
/** Form field for a list of web addresses. @public */
export const AgentWorkloadUrls = provide(urls);
/** Form field that says what a template changes, and refuses to go on until people know it. @public */
export const AgentWorkloadChanges = provide(changes);
/** Form field for the name of a pipeline. It says whether the pipeline exists. @public */
export const AgentWorkloadPipelineName = provide(pipelineName);
/** Form field for a list of objects that need different names. @public */
export const AgentWorkloadNamedList = provide(namedList);
/** Form field that says what ends with an environment, and asks for its name. @public */
export const AgentWorkloadRemoval = provide(removal);
/** Form field that shows nothing, and keeps the answers of its form during a reload. @public */
export const AgentWorkloadDraft = provide(draft);
/** Form field that shows nothing, and repeats in the review what a template changes or removes. @public */
export const AgentWorkloadSummary = provide(summary);
/** Form field for where an environment gets a service. @public */
export const AgentWorkloadServicePicker = provide(servicePicker);
/** Form field for an optional value of an environment. It shows the default. @public */
export const AgentWorkloadEnvironmentValue = provide(environmentValue);
/** Form field for a whole page of a template. It folds the fields that few people need. @public */
export const AgentWorkloadForm = provide(form);
