import { ENVIRONMENT_IMAGES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  objectsOf,
  renderEnvironment,
  type EnvironmentObject,
} from '../lib/renderEnvironment';

export interface Probe {
  exec?: { command: string[] };
  httpGet?: { path: string; port: string | number };
  tcpSocket?: { port: string | number };
}

interface Container {
  name: string;
  image: string;
  command?: string[];
  args?: string[];
  env?: { name: string; value?: string }[];
  ports: { name: string; containerPort: number }[];
  resources: { limits: { memory: string } };
  volumeMounts?: { name: string; mountPath: string }[];
  startupProbe?: Probe;
  readinessProbe?: Probe;
  livenessProbe?: Probe;
}

interface PodSpec {
  securityContext: { runAsUser: number; runAsGroup: number };
  containers: Container[];
  volumes?: { name: string; configMap?: { name: string } }[];
}

type Manifest = EnvironmentObject & {
  data?: Record<string, string>;
  spec?: { template?: { spec: PodSpec } };
};

export interface Service extends Container {
  user: string;
  /** A mount without files is an empty, writable volume. */
  mounts: { path: string; files?: Record<string, string> }[];
}

const VALUES = {
  cluster: 'smoke-test',
  namespace: 'smoke-test',
  title: 'Smoke test',
  owner: 'group:default/platform',
  agentImage: 'smoke-test/agent-steps:latest',
  bucket: 'smoke-test',
  installBrowserless: true,
  installLitellm: true,
  installOpa: true,
  installPostgres: true,
  installS3: true,
};

/** How the environment template runs each public image. */
export function listEnvironmentServices(): Service[] {
  const objects: Manifest[] = ['versitygw', 'minio'].flatMap(s3Server =>
    objectsOf(renderEnvironment({ ...VALUES, s3Server })),
  );
  const readFiles = (pod: PodSpec, volume: string) => {
    const source = pod.volumes?.find(({ name }) => name === volume)?.configMap;
    return objects.find(
      ({ kind, metadata }) =>
        kind === 'ConfigMap' && metadata.name === source?.name,
    )?.data;
  };
  const pods = objects.flatMap(({ spec }) => spec?.template?.spec ?? []);
  return Object.values(ENVIRONMENT_IMAGES).map(image => {
    const usesImage = (container: Container) => container.image === image;
    const pod = pods.find(({ containers }) => containers.some(usesImage));
    const container = pod?.containers.find(usesImage);
    if (!pod || !container)
      throw new Error(`No pod uses ${image}. Install its service in VALUES.`);
    const { runAsUser, runAsGroup } = pod.securityContext;
    return {
      ...container,
      user: `${runAsUser}:${runAsGroup}`,
      mounts: (container.volumeMounts ?? []).map(({ name, mountPath }) => ({
        path: mountPath,
        files: readFiles(pod, name),
      })),
    };
  });
}
