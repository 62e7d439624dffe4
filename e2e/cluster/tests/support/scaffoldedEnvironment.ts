import { TcpProxy } from './faults/TcpProxy';
import { credentialsOf } from './faults/FaultEnvironment';
import type { KubeApi } from './KubeApi';
import { USERS } from './portalApi';
import { CLUSTER, type PortalChanges } from './portalSettings';
import {
  runTemplate,
  startTemplate,
  type EndedTask,
  type RunningTask,
} from './scaffold';
import { teamValues } from './teamValues';

/** Images of the test cluster. They have the same interface as the public images. */
export const IMAGES = {
  postgres: 'docker.io/agent-workloads/postgres:15',
  pgbouncer: 'docker.io/agent-workloads/postgres:15',
  minio: 'docker.io/agent-workloads/minio:1',
  versitygw: 'docker.io/agent-workloads/versitygw:1',
  opa: 'docker.io/agent-workloads/opa:1',
};

/** The namespaces that templates may change. */
const NAMESPACES = 'scaffolded-*';

/** The settings of a portal on which platform engineers create environments. The platform shares the browser and the models. */
export async function getProvisioningSettings(
  admin: KubeApi,
  { values = {}, kinds }: { values?: object; kinds?: string[] } = {},
): Promise<PortalChanges> {
  const [browserless, litellm] = await Promise.all([
    credentialsOf(admin, 'browserless'),
    credentialsOf(admin, 'litellm'),
  ]);
  const { browserlessUrl, litellmUrl, agentImage, allowedHosts } = teamValues();
  return {
    provisioning: {
      namespaces: [NAMESPACES],
      kinds,
      secrets: { browserless, litellm },
      sharedServices: [
        {
          cluster: CLUSTER,
          values: {
            agentImage,
            allowedHosts,
            browserlessUrl,
            litellmUrl,
            serviceNamespaces: teamValues().serviceNamespaces,
            images: IMAGES,
            secrets: {
              browserless: 'config:browserless',
              litellm: 'config:litellm',
            },
            ...values,
          },
        },
      ],
    },
  };
}

/** Petra fills in the form for an environment with its own database and object store. */
export const startEnvironment = (
  url: string,
  namespace: string,
  answers: object = {},
  user: string = USERS.petra,
): Promise<RunningTask> =>
  startTemplate(url, user, 'pipeline-environment', {
    title: 'Market research',
    owner: 'group:default/market-research',
    system: 'system:default/competitor-intelligence',
    cluster: CLUSTER,
    namespace,
    s3: 'versitygw',
    postgres: 'install',
    browserless: 'shared',
    litellm: 'shared',
    delivery: 'apply',
    ...answers,
  });

/** Starts the environment's task and waits until it ends. */
export async function scaffoldEnvironment(
  ...args: Parameters<typeof startEnvironment>
): Promise<EndedTask> {
  return (await startEnvironment(...args)).ended();
}

/** Petra removes the environment. */
export const removeEnvironment = (
  url: string,
  namespace: string,
): Promise<EndedTask> =>
  runTemplate(url, USERS.petra, 'remove-environment', {
    cluster: CLUSTER,
    namespace,
    confirmation: namespace,
  });

/** Returns the address of a Service, as seen from this machine. */
export async function getServiceAddress(
  admin: KubeApi,
  namespace: string,
  name: string,
): Promise<{ host: string; port: number }> {
  const { body } = await admin.get(
    `/api/v1/namespaces/${namespace}/services/${name}`,
  );
  return { host: body.spec.clusterIP, port: body.spec.ports[0].port };
}

/** Forwards a local port to the S3 server that an environment installs, for a backend outside the cluster. */
export const proxyEnvironmentS3 = (
  admin: KubeApi,
  namespace: string,
): Promise<TcpProxy> =>
  TcpProxy.open('127.0.0.1', () =>
    getServiceAddress(admin, namespace, 'versitygw'),
  );

/** Returns the values of a Secret as plain text. */
export async function readSecret(
  admin: KubeApi,
  namespace: string,
  name: string,
): Promise<Record<string, string>> {
  const { body } = await admin.get(
    `/api/v1/namespaces/${namespace}/secrets/${name}`,
  );
  return Object.fromEntries(
    Object.entries<string>(body.data ?? {}).map(([key, value]) => [
      key,
      Buffer.from(value, 'base64').toString(),
    ]),
  );
}
