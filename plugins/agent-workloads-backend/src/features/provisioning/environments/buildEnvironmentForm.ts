import {
  ANNOTATIONS,
  CHANGE_PIPELINE,
  ENVIRONMENT_SERVICES,
  listReadSecrets,
  NO_PIPELINE,
  parsePlatformRecord,
  readQuantity,
  shortDigest,
  type ManualEdit,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JsonObject } from '@backstage/types';
import { canonicalJson } from '../../../core/domain/digest';
import { isPartOfEnvironment } from '../../../core/domain/pipeline/findPipelineManager';
import { listSecretUses } from '../../../core/domain/pipeline/lint/listSecretUses';
import { usesModel } from '../../../core/domain/pipeline/usesModel';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import {
  extractEnvironmentValues,
  type ExtractedValues,
} from './extractEnvironmentValues';
import { listExternalManagers } from '../apply/fieldManagers';
import {
  compareWithShipped,
  isShippedRepository,
  updateLitellmImage,
} from './litellmImage';
import { formatKindAndName, isEnvironmentConfigMap } from '../apply/manifests';
import { findMissingObjects } from './findMissingObjects';
import { getEnvironmentTemplate } from './getEnvironmentTemplate';
import {
  separatePlatformValues,
  type SharedValues,
} from './separatePlatformValues';

/**
 * Converts an environment to form values for `templates/pipeline-environment`. `shared` has the values that the
 * platform shares in its cluster today, and `platformValues` the IDs of the questions whose values were the platform's.
 */
export function buildEnvironmentForm(
  ref: { cluster: string; namespace: string },
  objects: readonly KubeObject[],
  shared: SharedValues,
  {
    platformValues = [],
    edits = [],
  }: { platformValues?: readonly string[]; edits?: ManualEdit[] } = {},
): TemplateForm {
  const configMaps = objects.filter(isEnvironmentConfigMap);
  const [configMap] = configMaps;
  const found = extractEnvironmentValues(objects);
  const record = parsePlatformRecord(
    configMap?.metadata.annotations?.[ANNOTATIONS.platformValues],
  );
  const { own, sharedServices, questions } = separatePlatformValues(found, {
    shared,
    record,
    platformValues,
    secrets: objects.flatMap(({ kind, metadata }) =>
      kind === 'Secret' ? metadata.name : [],
    ),
  });
  const answers = {
    ...ref,
    ...buildFormAnswers(own, sharedServices, ref.namespace),
  };
  const images = selectImagesToKeep(own.images, shared);
  const emptySecrets = objects
    .filter(
      ({ kind, metadata }) =>
        kind === 'Secret' && metadata.annotations?.[ANNOTATIONS.secretSource],
    )
    .map(({ metadata }) => metadata.name);
  const missing = [
    ...findMissingObjects(configMap, objects).map(({ part }) => part),
    ...findMissingPipeline(found, objects),
  ];
  const templates = objects.filter(({ kind }) => kind === 'WorkflowTemplate');
  const modelUsers = templates
    .filter(template => !isPartOfEnvironment(template) && usesModel(template))
    .map(({ metadata }) => metadata.name);
  return {
    template: getEnvironmentTemplate(configMap),
    answers,
    values: buildHiddenValues({ ...own, images }, answers),
    // It covers all that a review shows, and doesn't depend on the answers to the questions.
    // Its first half changes only with the cluster, so that a pull request can tell whether a merged change has arrived.
    basis: [
      [found, configMap?.metadata.annotations ?? null],
      [found, record ?? null, shared, edits],
    ]
      .map(part => shortDigest(canonicalJson(part)).slice(0, 4))
      .join(''),
    // People also create single objects with kubectl. The manager of this ConfigMap owns the environment.
    managers: listExternalManagers(configMaps),
    secretUses: listSecretUses(templates),
    ...(modelUsers.length > 0 && { modelUsers }),
    notInForm: [
      ...describeCustomRequests(objects),
      ...edits.map(
        edit =>
          `${edit.field} of ${formatKindAndName(edit)}, edited with ${
            edit.manager
          }`,
      ),
      ...describeImageReplacement(found.images.litellm, images.litellm),
    ],
    ...(emptySecrets.length > 0 && { emptySecrets }),
    ...(edits.length > 0 && { edits }),
    ...(questions.length > 0 && { questions }),
    ...(missing.length > 0 && { missing }),
  };
}

/** The approvers and the budget were only on that pipeline, so the form can't know them. */
function findMissingPipeline(
  { pipeline }: ExtractedValues,
  objects: readonly KubeObject[],
): string[] {
  const exists = objects.some(
    ({ kind, metadata }) =>
      kind === 'WorkflowTemplate' && metadata.name === pipeline,
  );
  return exists || pipeline === NO_PIPELINE
    ? []
    : [`WorkflowTemplate ${pipeline}`];
}

/** The images that the template does not replace by its own. It never keeps an older LiteLLM, and never downgrades one. */
function selectImagesToKeep(
  { litellm, ...others }: ExtractedValues['images'],
  shared: SharedValues,
): ExtractedValues['images'] {
  const kept = Object.fromEntries(
    Object.entries(others).filter(
      ([name, image]) => !isShippedRepository(name, image),
    ),
  );
  if (litellm === undefined) return kept;
  const platform = shared.images as ExtractedValues['images'] | undefined;
  const image = updateLitellmImage(litellm, platform?.litellm);
  return !isShippedRepository('litellm', image) ||
    compareWithShipped(image) === 'newer'
    ? { ...kept, litellm: image }
    : kept;
}

/** An image from a mirror must be there before the update. */
function describeImageReplacement(
  before: string | undefined,
  after: string | undefined,
): string[] {
  return after === undefined || after === before
    ? []
    : [
        `The image ${before} has known vulnerabilities and becomes ${after}, which your registry must have`,
      ];
}

/** The form has one limit for what pods request and what they may use. */
function describeCustomRequests(objects: readonly KubeObject[]): string[] {
  const quota = objects.find(
    ({ kind, metadata }) =>
      kind === 'ResourceQuota' && metadata.name === 'agent-workloads',
  );
  const { hard = {} } = quota?.spec ?? {};
  return ['cpu', 'memory'].flatMap(name => {
    const requests = hard[`requests.${name}`];
    return requests === hard[`limits.${name}`]
      ? []
      : `The quota has ${requests} for requests.${name}`;
  });
}

const LARGE_UNITS = /[MGT]i?$/;

/**
 * Kubernetes normalizes quantities, e.g. 1000 to `1k`. Converts to a plain number if the form field does not accept the
 * unit.
 */
function normalizeQuantity(
  quantity: string | undefined,
  acceptedUnits: RegExp,
): string | undefined {
  return quantity === undefined || acceptedUnits.test(quantity)
    ? quantity
    : String(readQuantity(quantity) ?? quantity);
}

/** What the form shows. */
function buildFormAnswers(
  values: ExtractedValues,
  sharedServices: readonly string[],
  namespace: string,
) {
  const { quota, storage, secrets, approvers, litellmModels } = values;
  const [model] = litellmModels ?? [];
  const answers: Record<string, unknown> = {
    title: values.title,
    description: values.description,
    owner: values.owner,
    launchers: values.launchers,
    system: values.system,
    readerGroup: values.readerGroup,
    pipeline: values.pipeline,
    approvers: approvers?.[0],
    cpu: normalizeQuantity(quota.cpu, /^[\d.]+m?$/),
    memory: normalizeQuantity(quota.memory, LARGE_UNITS),
    pods: quota.pods && readQuantity(String(quota.pods)),
    storage: normalizeQuantity(quota.storage, LARGE_UNITS),
    ...values.budget,
    // An empty field stands for this bucket.
    bucket: values.bucket === `${namespace}-artifacts` ? '' : values.bucket,
    opa: values.installOpa ? 'install' : 'portal',
    readSecrets: listReadSecrets(values.secretsBeforeGate),
    allowedHosts: values.allowedHosts,
    proxyUrl: values.proxyUrl,
    noProxy: values.noProxy,
    serviceCidrs: values.serviceCidrs,
    // Makes the form offer the new rules.
    networkRules: values.networkRules === 'legacy' ? 'legacy' : undefined,
  };
  if (values.installS3)
    answers.s3 = values.s3Server === 'versitygw' ? 'versitygw' : 'install';
  if (values.installPostgres) answers.postgres = 'install';
  if (values.installBrowserless) answers.browserless = 'install';
  if (values.installLitellm)
    Object.assign(answers, {
      litellm: 'install',
      modelName: values.modelName,
      upstreamModel: model?.model,
      upstreamUrl: model?.apiBase,
      upstreamSecret: secrets?.litellmUpstream,
    });
  answers.s3Size = storage.s3;
  answers.postgresSize = storage.postgres;

  // The objects have a single list of namespaces, into which the template merges the form's lists. So any service's
  // field can hold them.
  let namespaces = values.serviceNamespaces;
  const isChange = values.pipeline === CHANGE_PIPELINE;
  if (isChange) {
    Object.assign(answers, {
      gitProvider: values.gitProvider,
      gitApiUrl: values.gitApiUrl,
      commitAuthorName: values.commitAuthorName,
      commitAuthorEmail: values.commitAuthorEmail,
      branchPrefix: values.branchPrefix,
      signOff: values.signOff,
      signCommits: values.signCommits,
      githubAppId: values.githubAppId,
      maxDiffKib: values.maxDiffKib && Number(values.maxDiffKib),
      allowedRepositories: values.allowedRepositories,
      gitReadSecret: secrets?.gitRead,
      gitWriteSecret: secrets?.gitWrite,
      gitNamespaces: namespaces,
      changeImage: values.changeImage,
      codingAgentImage: values.codingAgentImage,
      codingAgentCommand: values.codingAgentCommand,
      litellm: values.litellmUrl ? answers.litellm : 'none',
    });
    namespaces = undefined;
  }
  for (const { name, install, address, settings } of ENVIRONMENT_SERVICES) {
    const isShared = sharedServices.includes(name);
    if (values[install] || (isChange && !values[address])) continue;
    if (values.pipeline === NO_PIPELINE && name !== 's3' && !values[address]) {
      answers[name] = 'none';
      continue;
    }
    answers[name] = isShared ? 'shared' : 'bring';
    if (isShared) continue;
    for (const key of [address, ...settings]) answers[key] = values[key];
    answers[`${name}Secret`] = secrets?.[name];
    answers[`${name}Namespaces`] = namespaces;
    namespaces = undefined;
  }
  return withoutEmpty(answers);
}

/** What the form does not show, and the template keeps. */
function buildHiddenValues(values: ExtractedValues, answers: JsonObject) {
  const { loadBalancers, nodePorts } = values.quota;
  const isChange = values.pipeline === CHANGE_PIPELINE;
  const showsNamespaces =
    isChange ||
    ENVIRONMENT_SERVICES.some(({ name }) => answers[name] === 'bring');
  return withoutEmpty({
    approvers: values.approvers,
    external: values.external || undefined,
    restrictPipelines: values.restrictPipelines,
    defaultCommand: values.defaultCommand,
    pipelineDescription: values.pipelineDescription,
    bucket: values.bucket,
    s3Endpoint: values.s3Endpoint,
    s3Server: values.s3Server,
    postgresDsn: values.postgresDsn,
    agentImage: values.agentImage,
    litellmModels: values.litellmModels,
    // The form only asks for the keys of services that the user brings.
    secrets: Object.fromEntries(
      ENVIRONMENT_SERVICES.flatMap(({ name, install }) => {
        const source = values.secrets?.[name];
        const isKept = values[install] && source?.startsWith('config:');
        return isKept ? [[name, source]] : [];
      }),
    ),
    serviceNamespaces: showsNamespaces ? undefined : values.serviceNamespaces,
    apiServerCidrs: values.apiServerCidrs,
    apiServerPorts: values.apiServerPorts,
    dnsPeers: values.dnsPeers,
    portalNamespace: values.portalNamespace,
    secretsBeforeGate: values.secretsBeforeGate,
    quota: withoutEmpty({ loadBalancers, nodePorts }),
    storageClass: values.storageClass,
    images: values.images,
  });
}

function withoutEmpty(values: Record<string, unknown>): JsonObject {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([, value]) =>
        value !== undefined &&
        value !== '' &&
        JSON.stringify(value) !== '[]' &&
        JSON.stringify(value) !== '{}',
    ),
  ) as JsonObject;
}
