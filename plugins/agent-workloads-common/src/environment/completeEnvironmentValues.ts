import { z } from 'zod';
import { isRecord } from '../isRecord';
import { fieldOf } from '../proposal/problemOf';
import { validateBucket } from '../validation';
import {
  CHANGE_FIELDS,
  CHANGE_PIPELINE,
  IMAGE,
  splitUrls,
  WITHOUT_WEB_SERVICES,
  type ChangeEnvironmentValues,
} from './changeValues';
import { inventoryEntityName, shortDigest } from './digest';
import { portOf } from './endpoints';
import { fillPlaceholders } from './fillPlaceholders';
import { NETWORK_FIELDS, type NetworkValues } from './networkValues';
import { hostOf, isInNoProxy, noProxyOf } from './noProxy';
import { planEgress } from './planEgress';
import { PLATFORM_FIELDS, type PlatformValues } from './platformValues';
import {
  checkedText,
  DNS_LABEL,
  flag,
  hosts,
  limit,
  list,
  object,
  objects,
  proxyExceptions,
  text,
  url,
} from './valueSchemas';
import { TEMPLATE_VERSION } from './templateVersion.generated';

/** The `pipeline` value for an environment that starts without a pipeline, so that a team can add its own. @public */
export const NO_PIPELINE = 'none';

/**
 * The settings of an environment (a namespace that is set up to run pipelines), such as its owner, S3 bucket and
 * quotas. The `pipeline-environment` software template renders its Kubernetes manifests from them. The README in
 * `templates/pipeline-environment` has examples.
 * @public
 */
export interface EnvironmentValues
  extends
    Partial<ChangeEnvironmentValues>,
    Partial<NetworkValues>,
    Partial<PlatformValues> {
  /** The name of the environment's cluster, as listed in `agentWorkloads.clusters` in app-config. */
  cluster: string;
  /** The Kubernetes namespace to create for the environment. It must be a DNS label. */
  namespace: string;
  /** The environment's display name in the UI and the catalog. */
  title: string;
  /** The environment's description in the catalog. Empty if it has none. */
  description: string;
  /** The entity ref of the user or group that owns the environment and its first pipeline. */
  owner: string;
  /**
   * Who may launch in the environment besides its owner: entity refs of users and groups, `*` for every signed-in
   * user, or subjects of services. Default: none.
   */
  launchers?: string[];
  /** The entity ref of the catalog system that the environment belongs to. Empty if there is none. */
  system: string;
  /**
   * Whether a repository registers the environment's entities. If true, the output includes a `catalog-info.yaml`,
   * and the catalog module skips the environment. Default: `false`.
   */
  external: boolean;
  /**
   * The entity refs of the approvers in the approval floor of `visual-analysis-template`. Other pipelines ignore
   * them. Default: `group:default/approvers`.
   */
  approvers: string[];
  /** The environment's first pipeline: `visual-analysis-template`, `change-component` or `none`. */
  pipeline?: string;
  /** Whether applying a pipeline requires the permission `agentworkload.pipeline.govern`. */
  restrictPipelines?: boolean;
  /** The Kubernetes group that may read the namespace's workloads, Workflows, pods and logs. Default: none. */
  readerGroup?: string;
  /**
   * Which values came from the platform's config, as JSON for an annotation. The action
   * `agent-workload:environment:values` sets it, so that later updates can tell them from the team's own.
   */
  platformRecord?: string;
  /** More files for `kustomization.yaml` to list, which another step of the template writes. Default: none. */
  extraResources?: string[];
  /** Limits for the model usage of the first pipeline. */
  budget?: { runUsd?: number; runTokens?: number; monthUsd?: number };
  /**
   * The container image built from `packages/agent-steps`. It runs the steps of `visual-analysis-template`, and the
   * Job that creates the bucket in every environment.
   */
  agentImage: string;
  /** The model that steps request from the gateway at `litellmUrl`. Default: `agent-vision`. */
  modelName: string;
  /** The private hosts that steps can reach, as comma-separated `host:port` pairs. Default: none. */
  allowedHosts: string;
  /** The URL of the HTTP proxy that steps use. `noProxy` lists the hosts that bypass it. */
  proxyUrl?: string;
  /**
   * Comma-separated hosts, domains and CIDRs that steps reach without the proxy, in addition to those inside the
   * cluster. Default: none.
   */
  noProxy?: string;
  /** The proxy settings derived for the manifests. Absent if there is no proxy. */
  proxy?: { port: number; noProxy: string; isForModel: boolean };
  /** The S3 bucket for artifacts and logs. The prepare Job creates it if it is missing. */
  bucket: string;
  /** Whether to install an S3 server in the namespace. If true, its address replaces `s3Endpoint`. Default: `false`. */
  installS3: boolean;
  /**
   * The server that `installS3` installs, which requires it. MinIO is no longer updated, and is supported for existing
   * environments.
   */
  s3Server?: 'minio' | 'versitygw';
  /**
   * Whether to install PostgreSQL and PgBouncer in the namespace. If true, their address replaces `postgresDsn`.
   * Default: `false`.
   */
  installPostgres: boolean;
  /**
   * Whether to install a headless browser in the namespace. If true, its address replaces `browserlessUrl`. Default:
   * `false`.
   */
  installBrowserless: boolean;
  /**
   * Whether to install a LiteLLM gateway in the namespace. If true, its address replaces `litellmUrl`. Default:
   * `false`.
   */
  installLitellm: boolean;
  /** Whether to install an OPA server with the default policy in the namespace. Default: `false`. */
  installOpa: boolean;
  /** The HTTP or HTTPS URL at which pods reach the S3 server. A URL with credentials is refused. */
  s3Endpoint: string;
  /** The region for which S3 requests are signed. Default: `us-east-1`. */
  s3Region: string;
  /** Whether Argo also reads the key `sessiontoken` of the Secret `agent-workloads-s3`. It fails if that is missing. */
  s3TemporaryKeys?: boolean;
  /**
   * Whether the S3 server uses a private CA, whose PEM certificate is in the key `cacert` of the Secret
   * `agent-workloads-s3`. Default: `false`.
   */
  s3OwnAuthority?: boolean;
  /**
   * The `postgresql://` URL of the database for agent checkpoints, without user and password. Empty if the
   * environment has no database.
   */
  postgresDsn: string;
  /** The WebSocket or HTTP URL of the headless browser, without a token. Empty if the environment has no browser. */
  browserlessUrl: string;
  /** The URL of the model gateway, without an API key. Empty if the environment has no model. */
  litellmUrl: string;
  /** Ports of the services, for network policies. */
  ports: Record<'s3' | 'postgres' | 'browserless' | 'litellm', number>;
  /** The destinations that the skeleton's network policies allow. Its shape is private to the skeleton. */
  egress?: object;
  /**
   * The models that an installed LiteLLM offers, and where it sends their requests. Default: `modelName`, sent to
   * `openai/<modelName>`.
   */
  litellmModels: Array<{ name: string; model: string; apiBase: string }>;
  /**
   * Where each Secret's values come from: `generate` (random values), `config:<name>` (app-config) or `existing` (you
   * create the Secret). Default: `generate` for an installed service's own credentials, and otherwise `existing`.
   */
  secrets: {
    s3: string;
    postgres: string;
    browserless: string;
    litellm: string;
    litellmUpstream: string;
    gitRead?: string;
    gitWrite?: string;
  };
  /** The namespaces of existing services in the cluster, which the network policies let steps reach. Default: none. */
  serviceNamespaces: string[];
  /**
   * The IP ranges of existing services with private addresses, which the network policies let steps reach. Default:
   * none.
   */
  serviceCidrs: string[];
  /**
   * The IP ranges of the Kubernetes API server's endpoints. If empty, `strict` rules use the discovered ones. Without
   * either, its ports are open to any address.
   */
  apiServerCidrs: string[];
  /**
   * The namespace of the backend's service account. Its pods can reach an installed S3 or OPA server. Default:
   * `agent-workloads-system`.
   */
  portalNamespace: string;
  /**
   * The limits of the namespace's ResourceQuota, as Kubernetes quantities. Default: 16 CPUs, 24Gi of memory, 40 pods,
   * 20Gi of storage, and no load balancers or node ports.
   */
  quota: {
    cpu: string;
    memory: string;
    pods: string;
    storage: string;
    loadBalancers?: string;
    nodePorts?: string;
  };
  /** Comma-separated names of the Secrets that steps may use before a gate. */
  secretsBeforeGate?: string;
  /** The volume sizes of the installed services. Default: `5Gi` for PostgreSQL and `10Gi` for S3. */
  storage: { postgres: string; s3: string };
  /** The StorageClass of the installed services' volumes. If empty, the cluster's default is used. */
  storageClass: string;
  /** The container images of the installed services. Default: {@link ENVIRONMENT_IMAGES}. */
  images: Record<
    'postgres' | 'pgbouncer' | 'minio' | 'browserless' | 'litellm' | 'opa',
    string
  > & { versitygw?: string };
  /** The name of the environment's entity in `catalog-info.yaml`. The catalog module uses the same name. */
  environmentEntity: string;
  /**
   * The name of the first pipeline's entity in `catalog-info.yaml`. It is derived from the cluster, namespace and
   * pipeline.
   */
  pipelineEntity: string;
  /** The version of the software template. Default: that of the shipped skeleton. */
  templateVersion: string;
  /** Part of the prepare Job's name. It changes with the Job's inputs, because a Job's template is immutable. */
  prepareRevision: string;
}

/**
 * The default images of the services that an environment can install. A replacement must have the same
 * entrypoint, variables and paths.
 * @public
 */
export const ENVIRONMENT_IMAGES: Required<EnvironmentValues['images']> = {
  postgres: 'docker.io/library/postgres:15.20-bookworm',
  pgbouncer: 'docker.io/edoburu/pgbouncer:v1.26.1-p0',
  minio: 'docker.io/minio/minio:RELEASE.2025-09-07T16-13-09Z',
  versitygw: 'ghcr.io/versity/versitygw:v1.8.0',
  browserless: 'ghcr.io/browserless/chromium:v2.57.3',
  litellm: 'ghcr.io/berriai/litellm:v1.106.12',
  opa: 'docker.io/openpolicyagent/opa:1.23.3-static',
};

const ENTITY_REF =
  /^[a-z]+:[a-zA-Z0-9]([-a-zA-Z0-9_.]*[a-zA-Z0-9])?\/[a-zA-Z0-9]([-a-zA-Z0-9_.]*[a-zA-Z0-9])?$/;
/** The annotation separates its entries with commas. */
const LAUNCHER = /^[^\s,\p{Cc}]{1,253}$/u;
const SECRET =
  /^(generate|existing|config:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$/;
const QUANTITY = /^[0-9]+(\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$/;
/** A size without a unit is in bytes, so it needs nine digits. Kubernetes stores 1.1Gi in thousandths of a byte. */
const SIZE = /^(0|\d+(\.\d+)?(k|Ki|M|Mi|G|Gi|T|Ti)|\d{9,}(\.\d+)?|\d{12,}m)$/;
const HTTP = ['http:', 'https:'];

const secret = text(SECRET, '');
/** A Git server issues its tokens, so the backend can't generate them. */
const gitSecret = text(new RegExp(`(?!generate)${SECRET.source}`), 'existing');
const quantity = (preset: string) => text(QUANTITY, preset);
const size = (preset: string) =>
  checkedText(
    value =>
      SIZE.test(value)
        ? undefined
        : `${JSON.stringify(value)} must be a size with its unit, such as ${preset}`,
    preset,
  );
const image = (name: keyof typeof ENVIRONMENT_IMAGES) =>
  text(IMAGE, ENVIRONMENT_IMAGES[name]);

/** Without `preset`, they are required. */
const serviceAddresses = (preset?: string) => ({
  // PostgreSQL would take a slash at the end for a part of the database's name.
  postgresDsn: url(['postgresql:', 'postgres:'], preset).transform(dsn =>
    dsn.replace(/^([^?]*[^/?])\/+(?=\?|$)/, '$1'),
  ),
  browserlessUrl: url(['ws:', 'wss:', ...HTTP], preset),
  litellmUrl: url(HTTP, preset),
});

/** The prepare Job depends on them. Their order is part of its revision. */
const SERVICES = {
  installS3: flag,
  installPostgres: flag,
  installBrowserless: flag,
  installLitellm: flag,
  installOpa: flag,
  s3Endpoint: url(HTTP),
  s3Region: text(/^[-a-z0-9]+$/, 'us-east-1'),
  s3TemporaryKeys: flag,
  s3OwnAuthority: flag,
  ...serviceAddresses(),
};

export const ENVIRONMENT_FIELDS = {
  cluster: text(DNS_LABEL),
  namespace: text(DNS_LABEL),
  title: text(),
  description: text(/^/, ''),
  owner: text(ENTITY_REF),
  launchers: list(LAUNCHER),
  system: text(ENTITY_REF, ''),
  external: flag,
  approvers: list(ENTITY_REF, ['group:default/approvers']),
  pipeline: text(
    /^(visual-analysis-template|change-component|none)$/,
    'visual-analysis-template',
  ),
  restrictPipelines: flag,
  platformRecord: z.string('must be text').optional(),
  extraResources: list(/^\w[-\w.]*(\/\w[-\w.]*)*$/),
  readerGroup: checkedText(
    name =>
      name.startsWith('system:')
        ? "can't start with system:, because those groups include service accounts or all users"
        : undefined,
    '',
  ),
  budget: object({
    runUsd: limit,
    runTokens: limit.refine(
      (count = 1) => Number.isInteger(count),
      'must be an integer',
    ),
    monthUsd: limit,
  }),
  agentImage: text(IMAGE),
  modelName: text(/^/, 'agent-vision'),
  allowedHosts: hosts,
  proxyUrl: url(HTTP, ''),
  noProxy: proxyExceptions,
  bucket: checkedText(validateBucket),
  ...SERVICES,
  s3Server: z.preprocess(
    given => given || undefined,
    z.enum(['versitygw', 'minio'], 'must be versitygw or minio').optional(),
  ),
  litellmModels: objects('models', {
    name: text(),
    model: text(/^/, ''),
    apiBase: url(HTTP, ''),
  }),
  secrets: object({
    s3: secret,
    postgres: secret,
    browserless: secret,
    litellm: secret,
    litellmUpstream: secret,
    gitRead: gitSecret,
    gitWrite: gitSecret,
  }),
  ...NETWORK_FIELDS,
  ...PLATFORM_FIELDS,
  portalNamespace: text(DNS_LABEL, 'agent-workloads-system'),
  quota: object({
    cpu: quantity('16'),
    memory: size('24Gi'),
    pods: text(/^[0-9]+$/, '40'),
    storage: size('20Gi'),
    loadBalancers: quantity('0'),
    nodePorts: quantity('0'),
  }),
  secretsBeforeGate: text(
    /^[-a-z0-9., ]+$/,
    'agent-workloads-s3,agent-workloads-postgres,agent-workloads-litellm,agent-workloads-browserless',
  ),
  storage: object({ postgres: size('5Gi'), s3: size('10Gi') }),
  storageClass: text(/^[-a-z0-9.]+$/, ''),
  images: object({
    postgres: image('postgres'),
    pgbouncer: image('pgbouncer'),
    minio: image('minio'),
    versitygw: image('versitygw'),
    browserless: image('browserless'),
    litellm: image('litellm'),
    opa: image('opa'),
  }),
};

const SCHEMA = object(ENVIRONMENT_FIELDS);
const NO_PIPELINE_SCHEMA = object({
  ...ENVIRONMENT_FIELDS,
  ...serviceAddresses(''),
});
const CHANGE_SCHEMA = object({
  ...ENVIRONMENT_FIELDS,
  ...CHANGE_FIELDS,
  ...WITHOUT_WEB_SERVICES,
  restrictPipelines: flag.transform(() => true),
  secretsBeforeGate: text(
    /^[-a-z0-9., ]+$/,
    'agent-workloads-git-read,agent-workloads-litellm',
  ).transform(given => {
    // The step `inspect` needs these, also in an environment that lists others.
    const needed = ['agent-workloads-git-write', 'agent-workloads-git-signing'];
    return [...new Set([...splitUrls(given), ...needed])].join(',');
  }),
}).refine(
  ({ githubAppId, gitProvider }) => !githubAppId || gitProvider === 'github',
  {
    path: ['githubAppId'],
    error: 'needs the provider github',
  },
);

function selectSchema(pipeline: unknown) {
  if (pipeline === CHANGE_PIPELINE) return CHANGE_SCHEMA;
  return pipeline === NO_PIPELINE ? NO_PIPELINE_SCHEMA : SCHEMA;
}

/** Replaces the addresses of installed services. They also work from other namespaces. */
function withOwnAddresses(given: unknown): unknown {
  if (!isRecord(given)) return given;
  const { namespace, s3Server, installS3, installPostgres } = given;
  const domain = `${namespace}.svc`;
  const s3 = s3Server === 'versitygw' ? s3Server : 'minio';
  return {
    ...given,
    ...(installS3 === true && { s3Endpoint: `http://${s3}.${domain}:9000` }),
    ...(installPostgres === true && {
      postgresDsn: `postgresql://pgbouncer.${domain}:6432/agent_checkpoints`,
    }),
    ...(given.installBrowserless === true && {
      browserlessUrl: `ws://browserless.${domain}:3000`,
    }),
    ...(given.installLitellm === true && {
      litellmUrl: `http://litellm.${domain}:4000`,
    }),
  };
}

/**
 * Validates the form values of the `pipeline-environment` software template, and adds defaults. Returns `{ values }`
 * to render the manifests with, or `{ problems }` with messages. The checks are strict, because the values become
 * parts of YAML, names and addresses.
 * @public
 */
export function completeEnvironmentValues(
  given: unknown,
): { values: EnvironmentValues } | { problems: string[] } {
  const pipeline = isRecord(given) ? given.pipeline : undefined;
  const isChange = pipeline === CHANGE_PIPELINE;
  const parsed = selectSchema(pipeline).safeParse(withOwnAddresses(given));
  if (!parsed.success)
    return {
      problems: parsed.error.issues.map(
        ({ path, message }) => `${fieldOf(path) || 'The values'}: ${message}`,
      ),
    };
  const { data } = parsed;
  // Either default would be wrong: MinIO gets no security fixes, and another server starts without its files.
  if (data.installS3 && !data.s3Server)
    return {
      problems: [
        's3Server: is missing, but installS3 needs it. For a new environment, set it to versitygw. An existing one that named no server runs MinIO, so set it to minio to keep its files',
      ],
    };
  const testIsolation = data.testIsolation && data.networkRules === 'strict';
  const values = {
    ...data,
    ...fillPlaceholders(data, data),
    // The service account's token would reach the sandbox in which a change is made.
    s3Identity: isChange || data.installS3 ? undefined : data.s3Identity,
    testIsolation,
    requireTrial: testIsolation && data.requireTrial,
  };
  const { cluster, namespace, agentImage, bucket, modelName } = values;
  const sourceOf = (source: string, isInstalled: boolean) =>
    source || (isInstalled ? 'generate' : 'existing');
  const secrets = {
    s3: values.s3Identity
      ? 'existing'
      : sourceOf(values.secrets.s3, values.installS3),
    postgres: sourceOf(values.secrets.postgres, values.installPostgres),
    browserless: sourceOf(
      values.secrets.browserless,
      values.installBrowserless,
    ),
    litellm: sourceOf(values.secrets.litellm, values.installLitellm),
    litellmUpstream: sourceOf(values.secrets.litellmUpstream, false),
  };
  const services = Object.fromEntries(
    Object.entries(values).filter(([name]) => name in SERVICES),
  );
  const platform = Object.entries(values).filter(
    ([name]) => name in PLATFORM_FIELDS,
  );
  const models = values.litellmModels;
  const noProxy = noProxyOf(values);
  return {
    values: {
      ...values,
      ...(values.proxyUrl && {
        proxy: {
          port: portOf(values.proxyUrl),
          noProxy,
          isForModel: !isInNoProxy(hostOf(values.litellmUrl), noProxy),
        },
      }),
      secrets: {
        ...secrets,
        ...(isChange && { postgres: 'existing', browserless: 'existing' }),
        gitRead: isChange ? values.secrets.gitRead : 'existing',
        gitWrite: isChange ? values.secrets.gitWrite : 'existing',
      },
      ports: {
        s3: portOf(values.s3Endpoint),
        postgres: portOf(values.postgresDsn),
        browserless: portOf(values.browserlessUrl),
        litellm: portOf(values.litellmUrl),
      },
      egress: planEgress(values),
      litellmModels: (models.length > 0
        ? models
        : [{ name: modelName, model: '', apiBase: '' }]
      ).map(({ name, model, apiBase }) => ({
        name,
        model: model || `openai/${name}`,
        apiBase,
      })),
      environmentEntity: inventoryEntityName(cluster, namespace),
      pipelineEntity: inventoryEntityName(cluster, namespace, values.pipeline),
      templateVersion: TEMPLATE_VERSION,
      prepareRevision: shortDigest(
        JSON.stringify([
          TEMPLATE_VERSION,
          agentImage,
          bucket,
          services,
          secrets,
          platform,
        ]),
      ),
    },
  };
}
