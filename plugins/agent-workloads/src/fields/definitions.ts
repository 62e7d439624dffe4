import { makeFieldSchema } from '@backstage/plugin-scaffolder-react';
import { ArgoNamespaceDelivery } from './ArgoNamespaceDelivery';
import { ArgoNamespaceName } from './ArgoNamespaceName';
import { ChangesField } from './ChangesField';
import { ClusterPicker } from './ClusterPicker';
import { DraftField } from './DraftField';
import { EntityField } from './EntityField';
import { EnvironmentPicker } from './EnvironmentPicker';
import { EnvironmentValue } from './EnvironmentValue';
import type { LinkedValues } from './fieldProps';
import { FoldedForm } from './FoldedForm';
import { NamedList } from './NamedList';
import { NamespaceName } from './NamespaceName';
import { ParameterField } from './ParameterField';
import { ParametersField } from './ParametersField';
import { PipelineName } from './PipelineName';
import { PipelinePicker } from './PipelinePicker';
import { RemovalField } from './RemovalField';
import { RepositoryField } from './RepositoryField';
import { SecretPicker } from './SecretPicker';
import { ServicePicker } from './ServicePicker';
import { SummaryField } from './SummaryField';
import { UrlsField } from './UrlsField';
import {
  validateArgoNamespaceName,
  validateChanges,
  validateNames,
  validateNamespaceName,
  validateParameters,
  validatePipeline,
  validateRemoval,
  validateRepository,
  validateUrls,
} from './validators';

type Zod = Parameters<Parameters<typeof makeFieldSchema>[0]['output']>[0];

/** Options that name other fields of the form. */
const linkedFieldOptions =
  (...names: Array<keyof LinkedValues>) =>
  (z: Zod) =>
    z.object(
      Object.fromEntries(
        names.map(name => [
          `${name}Field`,
          z
            .string()
            .describe(`Name of the field of this form that holds the ${name}`)
            .optional(),
        ]),
      ),
    );

const changeOptions = (z: Zod) =>
  linkedFieldOptions(
    'cluster',
    'namespace',
    'pipeline',
  )(z).extend({
    ignoredFields: z
      .array(z.string())
      .describe('Fields about the task, e.g. `delivery`')
      .optional(),
    dataFields: z
      .array(z.string())
      .describe('Fields whose change leaves data behind. People confirm it')
      .optional(),
  });

export const clusterPicker = {
  name: 'AgentWorkloadClusterPicker',
  component: ClusterPicker,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('basis'),
  }),
};
export const environmentPicker = {
  name: 'AgentWorkloadEnvironmentPicker',
  component: EnvironmentPicker,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster'),
  }),
};
export const secretPicker = {
  name: 'AgentWorkloadSecretPicker',
  component: SecretPicker,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace'),
  }),
};
export const servicePicker = {
  name: 'AgentWorkloadServicePicker',
  component: ServicePicker,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'basis'),
  }),
};
export const repository = {
  name: 'AgentWorkloadRepository',
  component: RepositoryField,
  validation: validateRepository,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster'),
  }),
};
export const environmentValue = {
  name: 'AgentWorkloadEnvironmentValue',
  component: EnvironmentValue,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace'),
  }),
};
export const pipelinePicker = {
  name: 'AgentWorkloadPipelinePicker',
  component: PipelinePicker,
  validation: validatePipeline,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace'),
  }),
};
export const parameter = {
  name: 'AgentWorkloadParameter',
  component: ParameterField,
  schema: makeFieldSchema({ output: z => z.string() }),
};
export const parameters = {
  name: 'AgentWorkloadParameters',
  component: ParametersField,
  validation: validateParameters,
  schema: makeFieldSchema({
    output: z => z.record(z.string()),
    uiOptions: linkedFieldOptions('cluster', 'namespace', 'pipeline'),
  }),
};
export const namespaceName = {
  name: 'AgentWorkloadNamespaceName',
  component: NamespaceName,
  validation: validateNamespaceName,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'owner', 'title', 'basis'),
  }),
};
export const argoNamespaceName = {
  name: 'AgentWorkloadArgoNamespaceName',
  component: ArgoNamespaceName,
  validation: validateArgoNamespaceName,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'owner', 'title'),
  }),
};
export const argoNamespaceDelivery = {
  name: 'AgentWorkloadArgoNamespaceDelivery',
  component: ArgoNamespaceDelivery,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace', 'owner'),
  }),
};
export const entityPicker = {
  name: 'AgentWorkloadEntityPicker',
  component: EntityField,
  schema: makeFieldSchema({
    output: z => z.string().or(z.array(z.string())),
    uiOptions: z =>
      z.object({
        catalogFilter: z
          .record(z.string().or(z.array(z.string())))
          .describe('Which entities people can choose, e.g. `kind: Group`')
          .optional(),
        everybody: z
          .boolean()
          .describe('Also offer every signed-in user, as `*`')
          .optional(),
        ownGroup: z
          .boolean()
          .describe('Start with the group of the user, if there is only one')
          .optional(),
      }),
  }),
};
export const urls = {
  name: 'AgentWorkloadUrls',
  component: UrlsField,
  validation: validateUrls,
  schema: makeFieldSchema({
    output: z => z.array(z.string()),
    uiOptions: linkedFieldOptions('cluster', 'namespace', 'pipeline'),
  }),
};
export const changes = {
  name: 'AgentWorkloadChanges',
  component: ChangesField,
  validation: validateChanges,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: changeOptions,
  }),
};
export const pipelineName = {
  name: 'AgentWorkloadPipelineName',
  component: PipelineName,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace', 'title', 'basis'),
  }),
};
export const namedList = {
  name: 'AgentWorkloadNamedList',
  component: NamedList,
  validation: validateNames,
  schema: makeFieldSchema({
    output: z => z.array(z.object({ name: z.string().optional() })),
  }),
};
export const removal = {
  name: 'AgentWorkloadRemoval',
  component: RemovalField,
  validation: validateRemoval,
  schema: makeFieldSchema({
    output: z => z.string(),
    uiOptions: linkedFieldOptions('cluster', 'namespace'),
  }),
};
export const draft = {
  name: 'AgentWorkloadDraft',
  component: DraftField,
  schema: makeFieldSchema({ output: z => z.null() }),
};
export const summary = {
  name: 'AgentWorkloadSummary',
  component: SummaryField,
  schema: makeFieldSchema({
    output: z => z.array(z.string()).or(z.record(z.unknown())),
    uiOptions: z =>
      changeOptions(z).extend({
        removal: z
          .boolean()
          .describe('Summarize the removal of the environment, not a change')
          .optional(),
      }),
  }),
};
export const form = {
  name: 'AgentWorkloadForm',
  component: FoldedForm,
  schema: makeFieldSchema({
    output: z => z.record(z.unknown()),
    uiOptions: z =>
      linkedFieldOptions(
        'basis',
        'pipeline',
      )(z).extend({
        heading: z.string().describe('Heading of the page').optional(),
        changeHeading: z
          .string()
          .describe('Heading while the form changes something that exists')
          .optional(),
        fixedFields: z
          .array(z.string())
          .describe(
            'Fields that are hidden in a change. Their radio buttons start without a selection',
          )
          .optional(),
        argoNamespaceAfter: z
          .string()
          .describe(
            'The field below which a link offers the form for an Argo namespace',
          )
          .optional(),
        folds: z
          .array(z.object({ title: z.string(), fields: z.array(z.string()) }))
          .describe(
            'Folded sections. A field is a name, a path such as `act.image`, or a prefix such as `s3*`',
          )
          .optional(),
      }),
  }),
};
