import {
  CHANGE_PIPELINE,
  ENVIRONMENT_CONFIGMAP,
  ENVIRONMENT_IMAGES,
  ENVIRONMENT_SERVICES,
  listReadSecrets,
  NO_PIPELINE,
  readQuantity,
  shortDigest,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JsonObject } from '@backstage/types';
import { type KubeObject, listSecretUses } from '../../../core';
import {
  extractEnvironmentValues,
  type ExtractedValues,
} from './extractEnvironmentValues';
import {
  listManualEditManagers,
  listExternalManagers,
} from '../apply/fieldManagers';
import { compareWithShipped, updateLitellmImage } from './litellmImage';
import { toObjectKey, formatKindAndName } from '../apply/manifests';
import { findMissingObjects } from './findMissingObjects';

/** What the platform shares in a cluster, as values for environments. */
export type SharedValues = Readonly<Record<string, unknown>>;

/** The form shows edits of these objects. */
const OBJECTS_IN_FORM = [
  'ConfigMap agent-workloads-environment',
  'ResourceQuota agent-workloads',
];

/** A value of the environment, unless the platform gives it to all. */
const getUnsharedValue = (
  values: ExtractedValues,
  shared: SharedValues,
  name: keyof ExtractedValues,
) =>
  JSON.stringify(values[name]) === JSON.stringify(shared[name])
    ? undefined
    : values[name];

/** The team's part of a list. With the legacy rules, it replaced the platform's instead of adding to it. */
function getOwnEntries(
  values: ExtractedValues,
  shared: SharedValues,
  name: 'serviceCidrs' | 'serviceNamespaces',
): string[] | undefined {
  const platform = [shared[name] ?? []].flat();
  const entries = values[name] ?? [];
  const isReplaced =
    values.networkRules === 'legacy' &&
    JSON.stringify(entries) !== JSON.stringify(platform);
  return isReplaced
    ? entries
    : entries.filter(entry => !platform.includes(entry));
}

/** Strict rules follow the platform's current values for the cluster, so that a change repairs them. */
function selectClusterValues(values: ExtractedValues, shared: SharedValues) {
  if (values.networkRules === 'legacy')
    return {
      apiServerCidrs: getUnsharedValue(values, shared, 'apiServerCidrs'),
    };
  return Object.fromEntries(
    (['apiServerCidrs', 'apiServerPorts', 'dnsPeers'] as const)
      .filter(name => shared[name] === undefined)
      .map(name => [name, values[name]]),
  );
}

/** Environments store the address of a model without `/v1`. */
const normalizeAddress = (address: unknown) =>
  String(address).replace(/\/(v1\/?)?$/, '');

const getImageRepository = (image: string) =>
  image.replace(/(:[^:/]*|@.*)$/, '');

/**
 * Converts an environment to form values for `templates/pipeline-environment`. `shared` has the values that the
 * platform shares in its cluster.
 */
export function buildEnvironmentForm(
  ref: { cluster: string; namespace: string },
  objects: readonly KubeObject[],
  shared: SharedValues,
): TemplateForm {
  const found = extractEnvironmentValues(objects);
  const answers = {
    ...ref,
    ...buildFormAnswers(found, shared, ref.namespace),
  };
  const images = selectImagesToKeep(found.images, shared);
  const values = buildHiddenValues({ ...found, images }, shared, answers);
  const own = objects.filter(
    ({ metadata }) => metadata.name === ENVIRONMENT_CONFIGMAP,
  );
  const missing = findMissingObjects(own[0], objects).map(({ part }) => part);
  return {
    template: 'template:default/pipeline-environment',
    answers,
    values,
    basis: shortDigest(JSON.stringify([answers, values])),
    // People also create single objects with kubectl. The manager of this ConfigMap owns the environment.
    managers: listExternalManagers(own),
    secretUses: listSecretUses(
      objects.filter(({ kind }) => kind === 'WorkflowTemplate'),
    ),
    notInForm: [
      ...describeCustomRequests(objects),
      ...describeManualEdits(objects),
      ...describeImageReplacement(found.images.litellm, images.litellm),
    ],
    ...(missing.length > 0 && { missing }),
  };
}

/** The images that the template does not replace by its own. It never keeps an older LiteLLM, and never downgrades one. */
function selectImagesToKeep(
  { litellm, ...others }: ExtractedValues['images'],
  shared: SharedValues,
): ExtractedValues['images'] {
  const isOwn = ([name, image]: [string, string]) =>
    !Object.entries(ENVIRONMENT_IMAGES).some(
      ([known, preset]) =>
        known === name &&
        getImageRepository(preset) === getImageRepository(image),
    );
  const kept = Object.fromEntries(Object.entries(others).filter(isOwn));
  if (litellm === undefined) return kept;
  const platform = shared.images as ExtractedValues['images'] | undefined;
  const image = updateLitellmImage(litellm, platform?.litellm);
  return isOwn(['litellm', image]) || compareWithShipped(image) === 'newer'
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

/** Edits that the form does not show. */
function describeManualEdits(objects: readonly KubeObject[]): string[] {
  // A change never overwrites the values of a Secret.
  return objects
    .filter(({ kind }) => kind !== 'Secret')
    .map(object => ({
      name: formatKindAndName(toObjectKey(object)),
      by: listManualEditManagers(object),
    }))
    .filter(({ name, by }) => by.length > 0 && !OBJECTS_IN_FORM.includes(name))
    .map(({ name, by }) => `Somebody edited ${name} with ${by.join(' and ')}`);
}

/** The form has one limit for what pods request and what they may use. */
function describeCustomRequests(objects: readonly KubeObject[]): string[] {
  const quota = objects.find(
    object => formatKindAndName(toObjectKey(object)) === OBJECTS_IN_FORM[1],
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
  shared: SharedValues,
  namespace: string,
) {
  const { quota, storage, secrets, approvers, litellmModels } = values;
  const [model] = litellmModels ?? [];
  const answers: Record<string, unknown> = {
    title: values.title,
    description: values.description,
    owner: values.owner,
    system: values.system,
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
    allowedHosts: getUnsharedValue(values, shared, 'allowedHosts'),
    proxyUrl: getUnsharedValue(values, shared, 'proxyUrl'),
    noProxy: getUnsharedValue(values, shared, 'noProxy'),
    serviceCidrs: getOwnEntries(values, shared, 'serviceCidrs'),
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
  let namespaces = getOwnEntries(values, shared, 'serviceNamespaces');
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
      changeImage: getUnsharedValue(values, shared, 'changeImage'),
      codingAgentImage: values.codingAgentImage,
      codingAgentCommand: values.codingAgentCommand,
      litellm: values.litellmUrl ? answers.litellm : 'none',
    });
    namespaces = undefined;
  }
  for (const { name, install, address, settings } of ENVIRONMENT_SERVICES) {
    const isShared =
      shared[address] !== undefined &&
      normalizeAddress(values[address]) === normalizeAddress(shared[address]);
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
function buildHiddenValues(
  values: ExtractedValues,
  shared: SharedValues,
  answers: JsonObject,
) {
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
    pipelineDescription: getUnsharedValue(
      values,
      shared,
      'pipelineDescription',
    ),
    bucket: values.bucket,
    s3Endpoint: values.s3Endpoint,
    postgresDsn: values.postgresDsn,
    agentImage: shared.agentImage ? undefined : values.agentImage,
    litellmModels: values.litellmModels,
    // The form only asks for the keys of services that the user brings.
    secrets: Object.fromEntries(
      ENVIRONMENT_SERVICES.flatMap(({ name, install }) => {
        const source = values.secrets?.[name];
        const isKept = values[install] && source?.startsWith('config:');
        return isKept ? [[name, source]] : [];
      }),
    ),
    serviceNamespaces: showsNamespaces
      ? undefined
      : getOwnEntries(values, shared, 'serviceNamespaces'),
    ...selectClusterValues(values, shared),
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
