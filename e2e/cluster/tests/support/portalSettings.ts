import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KubeConfig } from '@kubernetes/client-node';
import { stringify } from 'yaml';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { addressOf, credentialsOf } from './faults/FaultEnvironment';
import { adminKubeconfig, type KubeApi } from './KubeApi';
import { accountToken, PORTAL, PROVISIONER, ROOT } from './portalAccount';

/** Namespaces in which the test portal runs workloads. */
export const TEAMS = ['team-a', 'team-b'];

/** The test cluster's name in app-config.cluster.yaml. */
export const CLUSTER = 'cluster';

/** Rita's team, for templates and environments that another team owns. */
export const LAUNCHERS = ['group:default/market-research'];

export const OTHER_INSTANCE = 'other-checkout';

/** Settings that a test changes. */
export interface PortalChanges {
  /** Argo removes ended runs after this time. Default: the template's value. */
  ttlSecondsAfterCompletion?: number;
  /** People may create environments in these namespaces. The portal finds them by their label. */
  provisioning?: {
    namespaces: string[];
    /** Values for Secrets with the source `config:<name>`. */
    secrets: Record<string, Record<string, string>>;
    sharedServices?: object[];
    kinds?: string[];
  };
  /** Backstage's `integrations`. */
  integrations?: object;
  /** The address pattern for object stores that were installed with environments. */
  environmentEndpoint?: string;
  /** A file with entities. With it, the catalog has only these, the sample users and the templates. */
  entities?: string;
  /** Entries of `agentWorkloads.connectedNamespaces`. */
  connectedNamespaces?: object[];
  /** A file that the process loads first. */
  preload?: string;
  /** Runs the installed checkout in this folder, as `OTHER_INSTANCE`, with its own Leases and databases. */
  checkout?: string;
}

export interface PortalSettings {
  port: number;
  /** The checkout whose backend runs. */
  root: string;
  /** Later files override earlier ones. */
  configs: string[];
  env: Record<string, string>;
}

const CONTEXT = 'portal';
const PROVISIONER_CONTEXT = 'provisioner';
const HOURS_2 = 2 * 60 * 60;

/** The folder for files of the test portals. */
export function portalFolder(): string {
  const folder = join(dirname(dirname(adminKubeconfig())), 'portal');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

/**
 * Fills the shipped config for clusters like an administrator. The portal uses only its own ServiceAccount, and the
 * addresses of the cluster's Services.
 */
export async function preparePortal(
  admin: KubeApi,
  port: number,
  changes: PortalChanges = {},
): Promise<PortalSettings> {
  const [store, storeKeys, database, databaseUser, opa] = await Promise.all([
    addressOf(admin, 's3'),
    credentialsOf(admin, 's3'),
    addressOf(admin, 'postgres'),
    credentialsOf(admin, 'postgres'),
    addressOf(admin, 'opa'),
  ]);
  const root = changes.checkout ?? ROOT;
  return {
    port,
    root,
    configs: [
      join(root, 'app-config.yaml'),
      join(root, 'app-config.cluster.yaml'),
      await writeConfig(admin, port, changes),
    ],
    env: {
      AGENT_WORKLOADS_PORTAL_PORT: String(port),
      AGENT_WORKLOADS_KUBECONFIG: await writeKubeconfig(admin, CONTEXT, PORTAL),
      AGENT_WORKLOADS_CONTEXT: CONTEXT,
      // the same for all replicas
      AGENT_WORKLOADS_INTEGRITY_KEY: 'seals what the tests of the cluster say',
      AGENT_WORKLOADS_OPA_URL: `http://${opa.host}:${opa.port}`,
      AGENT_WORKLOADS_POSTGRES_HOST: database.host,
      AGENT_WORKLOADS_POSTGRES_PORT: String(database.port),
      AGENT_WORKLOADS_POSTGRES_USER: databaseUser.username ?? '',
      AGENT_WORKLOADS_POSTGRES_PASSWORD: databaseUser.password ?? '',
      AGENT_WORKLOADS_S3_ENDPOINT: `http://${store.host}:${store.port}`,
      AGENT_WORKLOADS_S3_ACCESS_KEY: storeKeys.accesskey ?? '',
      AGENT_WORKLOADS_S3_SECRET_KEY: storeKeys.secretkey ?? '',
      ...(changes.preload && {
        NODE_OPTIONS: `--require ${changes.preload}`,
      }),
    },
  };
}

async function writeConfig(
  admin: KubeApi,
  port: number,
  changes: PortalChanges,
): Promise<string> {
  const { ttlSecondsAfterCompletion, provisioning, environmentEndpoint } =
    changes;
  const file = join(portalFolder(), `app-config.${port}.yaml`);
  const files = [
    join(ROOT, 'examples/org/org.yaml'),
    join(ROOT, 'templates/*/template.yaml'),
    changes.entities,
  ];
  const config = {
    integrations: changes.integrations,
    ...(changes.entities && {
      catalog: {
        rules: [
          {
            allow: [
              'User',
              'Group',
              'Template',
              'Component',
              'Resource',
              'Location',
            ],
          },
        ],
        locations: files.map(target => ({ type: 'file', target })),
      },
    }),
    // A release refuses a database that a newer one has migrated.
    ...(changes.checkout && {
      backend: { database: { prefix: 'other_checkout_' } },
    }),
    agentWorkloads: {
      ...(changes.checkout && { instance: OTHER_INSTANCE }),
      ...(provisioning
        ? await withProvisioner(admin, provisioning)
        : // `null` removes a setting of the shipped config.
          { namespaces: TEAMS, namespaceSelector: null }),
      connectedNamespaces: changes.connectedNamespaces,
      ...(environmentEndpoint && { artifacts: { environmentEndpoint } }),
      ...(ttlSecondsAfterCompletion !== undefined && {
        defaults: { ttlSecondsAfterCompletion },
      }),
    },
  };
  writeFileSync(file, stringify(config), { mode: 0o600 });
  return file;
}

async function withProvisioner(
  admin: KubeApi,
  provisioning: NonNullable<PortalChanges['provisioning']>,
) {
  return {
    clusters: [
      {
        name: CLUSTER,
        kubeconfig: '${AGENT_WORKLOADS_KUBECONFIG}',
        context: CONTEXT,
        provisioner: {
          kubeconfig: await writeKubeconfig(
            admin,
            PROVISIONER_CONTEXT,
            PROVISIONER,
          ),
          context: PROVISIONER_CONTEXT,
        },
      },
    ],
    namespaces: null,
    namespaceSelector: `${LABELS.environment}=true`,
    provisioning,
  };
}

/** Writes a kubeconfig that has only a token of that account. */
async function writeKubeconfig(
  admin: KubeApi,
  context: string,
  account: typeof PORTAL,
): Promise<string> {
  const known = new KubeConfig();
  known.loadFromFile(adminKubeconfig());
  const cluster = known.getCurrentCluster();
  if (!cluster) throw new Error('the kubeconfig names no current cluster');
  const config = new KubeConfig();
  config.loadFromOptions({
    clusters: [cluster],
    users: [
      { name: context, token: await accountToken(admin, account, HOURS_2) },
    ],
    contexts: [{ name: context, cluster: cluster.name, user: context }],
    currentContext: context,
  });
  const file = join(portalFolder(), `kubeconfig.${context}`);
  writeFileSync(file, config.exportConfig(), { mode: 0o600 });
  return file;
}
