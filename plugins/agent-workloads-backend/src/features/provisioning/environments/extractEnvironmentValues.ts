import {
  ANNOTATIONS,
  CHANGE_PIPELINE,
  NO_PIPELINE,
  type EnvironmentValues,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import { isRecord } from '../../../core/domain/isRecord';
import { readBudget } from '../../../core/domain/pipeline/budget';
import { splitCommaList } from '../../../core/domain/text';
import { ARGO_CONFIGMAP, listArgoSecretKeys } from './argoSecrets';
import { extractNetworkValues } from './extractNetworkValues';
import type { Manifest } from '../apply/manifests';

const IMAGES = [
  'postgres',
  'pgbouncer',
  'minio',
  'versitygw',
  'browserless',
  'litellm',
  'opa',
];

/** Values that the objects of an environment show. */
export type ExtractedValues = Partial<
  Omit<EnvironmentValues, 'quota' | 'storage' | 'images'>
> & {
  quota: Partial<EnvironmentValues['quota']>;
  storage: Partial<EnvironmentValues['storage']>;
  images: Record<string, string>;
  proxyUrl?: string;
  noProxy?: string;
};

interface Subject {
  kind: string;
  name: string;
  namespace?: string;
}

/** The parts of specs that an environment sets. The API server has checked their types. */
interface Spec {
  hard?: Record<string, string>;
  template?: { spec?: { containers?: Array<{ image?: string }> } };
  volumeClaimTemplates?: Array<{
    spec: {
      storageClassName?: string;
      resources?: { requests?: { storage?: string } };
    };
  }>;
  arguments?: { parameters?: Array<{ name: string; value?: string }> };
}

/**
 * Reads an environment's objects back as values for `templates/pipeline-environment/skeleton`. The objects are the
 * source of truth, even after an edit with kubectl. Values that the objects don't show are absent.
 */
export function extractEnvironmentValues(
  objects: readonly Manifest[],
): ExtractedValues {
  const find = (kind: string, name: string) =>
    objects.find(
      object => object.kind === kind && object.metadata.name === name,
    );
  const getSpec = (kind: string, name: string) =>
    find(kind, name)?.spec as Spec | undefined;
  const getData = (name: string) =>
    (find('ConfigMap', name)?.data ?? {}) as Record<string, string>;

  const getSource = (name: string) =>
    find('Secret', name)?.metadata.annotations?.[ANNOTATIONS.secretSource] ??
    'existing';

  const { annotations = {} } =
    find('ConfigMap', 'agent-workloads-environment')?.metadata ?? {};
  const data = getData('agent-workloads-environment');
  const argoKeys = listArgoSecretKeys(find('ConfigMap', ARGO_CONFIGMAP));
  const hard = getSpec('ResourceQuota', 'agent-workloads')?.hard ?? {};
  // A service that the environment used before can still be there, because it has data.
  const isUsed = (kind: string, name: string, address = '') =>
    find(kind, name) !== undefined && address.includes(`//${name}.`);
  const s3Server = (['versitygw', 'minio'] as const).find(name =>
    isUsed('StatefulSet', name, data.s3_endpoint),
  );
  const volumes = (name: string) =>
    getSpec('StatefulSet', name)?.volumeClaimTemplates?.[0]?.spec;
  const volumeOfS3 = s3Server ? volumes(s3Server) : undefined;
  const installPostgres = isUsed('Deployment', 'pgbouncer', data.postgres_dsn);
  const volumeOfPostgres = installPostgres ? volumes('postgres') : undefined;
  // The ConfigMap decides, because users can delete a pipeline or create one with this name.
  const isChange = data.change_image !== undefined;
  const pipelineName = isChange ? CHANGE_PIPELINE : 'visual-analysis-template';
  const hasPipeline = isChange || data.pipeline !== NO_PIPELINE;
  const pipeline = hasPipeline
    ? find('WorkflowTemplate', pipelineName)
    : undefined;
  const { approvers } = parseFloorAnnotation(pipeline);
  const { parameters } = (pipeline?.spec as Spec | undefined)?.arguments ?? {};
  const getParameter = (wanted: string) =>
    parameters?.find(({ name }) => name === wanted)?.value;
  const reader = getSubject(find('RoleBinding', 'agent-workloads-reader'));
  return {
    title: annotations[ANNOTATIONS.title],
    description: annotations[ANNOTATIONS.description],
    owner: annotations[ANNOTATIONS.owner],
    launchers: splitCommaList(annotations[ANNOTATIONS.launchers]),
    system: annotations[ANNOTATIONS.system],
    external: annotations[ANNOTATIONS.catalog] === 'external',
    approvers,
    pipeline: hasPipeline ? pipelineName : NO_PIPELINE,
    budget: readBudget(pipeline).budget,
    restrictPipelines:
      annotations[ANNOTATIONS.restrictPipelines] === 'true' || undefined,
    ...(isChange && {
      gitProvider: data.git_provider,
      gitApiUrl: data.git_api_url,
      commitAuthorName: data.commit_author_name,
      commitAuthorEmail: data.commit_author_email,
      branchPrefix: data.branch_prefix,
      signOff: data.sign_off === 'true',
      signCommits: data.sign_commits === 'true',
      githubAppId: data.github_app_id,
      maxDiffKib: data.max_diff_kib,
      allowedRepositories: data.allowed_repositories,
      changeImage: data.change_image,
      codingAgentImage:
        data.coding_agent_image === data.change_image
          ? undefined
          : data.coding_agent_image,
      codingAgentCommand: data.coding_agent_command,
      defaultCommand: getParameter('command'),
      pipelineDescription:
        pipeline?.metadata.annotations?.[ANNOTATIONS.description],
    }),
    agentImage: data.agent_image,
    modelName: data.model_name ?? getParameter('model'),
    allowedHosts: data.allowed_hosts,
    proxyUrl: data.proxy_url,
    noProxy: data.no_proxy,
    bucket: data.bucket,
    s3Endpoint: data.s3_endpoint,
    s3Region: data.s3_region,
    s3TemporaryKeys: argoKeys?.includes('sessiontoken') || undefined,
    s3OwnAuthority: argoKeys?.includes('cacert') || undefined,
    postgresDsn: data.postgres_dsn,
    browserlessUrl: data.browserless_url,
    litellmUrl: data.litellm_url,
    installS3: s3Server !== undefined,
    s3Server,
    installPostgres,
    installBrowserless: isUsed(
      'Deployment',
      'browserless',
      data.browserless_url,
    ),
    installLitellm: isUsed('Deployment', 'litellm', data.litellm_url),
    installOpa: find('Deployment', 'opa') !== undefined,
    litellmModels: parseLitellmModels(getData('litellm')['config.yaml']),
    secrets: {
      s3: getSource('agent-workloads-s3'),
      postgres: getSource('agent-workloads-postgres'),
      browserless: getSource('agent-workloads-browserless'),
      litellm: getSource('agent-workloads-litellm'),
      litellmUpstream: getSource('agent-workloads-litellm-upstream'),
      gitRead: getSource('agent-workloads-git-read'),
      gitWrite: getSource('agent-workloads-git-write'),
    },
    ...extractNetworkValues(
      // The peers of a team's own policy would otherwise spread to the template's rules.
      objects.filter(
        ({ kind, metadata }) =>
          kind === 'NetworkPolicy' &&
          metadata.labels?.['app.kubernetes.io/part-of'] === 'agent-workloads',
      ),
    ),
    portalNamespace: getSubject(find('RoleBinding', 'agent-workloads-portal'))
      ?.namespace,
    readerGroup: reader?.kind === 'Group' ? reader.name : undefined,
    quota: {
      cpu: hard['limits.cpu'],
      memory: hard['limits.memory'],
      pods: hard.pods,
      storage: hard['requests.storage'],
      loadBalancers: hard['services.loadbalancers'],
      nodePorts: hard['services.nodeports'],
    },
    // An empty string would mean the default Secrets.
    secretsBeforeGate: annotations[ANNOTATIONS.secretsBeforeGate]?.replace(
      /^$/,
      ',',
    ),
    storage: {
      postgres: volumeOfPostgres?.resources?.requests?.storage,
      s3: volumeOfS3?.resources?.requests?.storage,
    },
    storageClass: (volumeOfPostgres ?? volumeOfS3)?.storageClassName,
    images: Object.fromEntries(
      IMAGES.flatMap(name => {
        const spec =
          getSpec('StatefulSet', name) ?? getSpec('Deployment', name);
        const image = spec?.template?.spec?.containers?.[0]?.image;
        return image ? [[name, image]] : [];
      }),
    ),
  };
}

function parseFloorAnnotation(pipeline: Manifest | undefined): {
  approvers?: string[];
} {
  const text = pipeline?.metadata.annotations?.[ANNOTATIONS.approvalFloor];
  const floor: unknown = text && parse(text);
  return isRecord(floor) ? floor : {};
}

function parseLitellmModels(config: string | undefined) {
  const parsed: {
    model_list?: Array<{
      model_name: string;
      litellm_params: { model: string; api_base?: string };
    }>;
  } = config ? parse(config) : {};
  return parsed.model_list?.map(({ model_name: name, litellm_params }) => ({
    name,
    model: litellm_params.model,
    apiBase: litellm_params.api_base ?? '',
  }));
}

function getSubject(binding: Manifest | undefined): Subject | undefined {
  const [subject] = (binding?.subjects ?? []) as Subject[];
  return subject;
}
