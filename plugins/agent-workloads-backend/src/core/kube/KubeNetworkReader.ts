import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  WORKFLOW_LABEL,
  type NetworkPolicy,
} from '../domain/pipeline/network/networkPolicies';
import { shareReads } from '../runtime/shareReads';
import { translateError } from './errors';
import { KubeApi } from './KubeApi';
import type { KubeHttp } from './KubeHttp';
import {
  buildResourcePath,
  KINDS,
  namespacedKind,
  type KindInfo,
} from './kinds';
import type { Namespace, ObjectRef } from './storedObjects';

const NETWORK_POLICIES = namespacedKind(
  'networking.k8s.io/v1',
  'NetworkPolicy',
);
const ENDPOINT_SLICES = namespacedKind('discovery.k8s.io/v1', 'EndpointSlice');

export interface ApiServerEndpoints {
  addresses: string[];
  ports: number[];
}

interface EndpointSlice {
  endpoints?: Array<{ addresses: string[] }> | null;
  ports?: Array<{ port: number }> | null;
}

interface ContainerStatus {
  name: string;
  state?: {
    terminated?: { exitCode: number; reason?: string; message?: string };
  };
}

export interface WorkflowPod {
  metadata: ObjectMeta;
  status?: {
    phase?: string;
    reason?: string;
    message?: string;
    initContainerStatuses?: ContainerStatus[];
    containerStatuses?: ContainerStatus[];
  };
}

export type NetworkReader = Pick<KubeNetworkReader, keyof KubeNetworkReader>;

/** Live reads of what shows whether an environment is isolated. */
export class KubeNetworkReader {
  readonly #http: KubeHttp;
  readonly #api: KubeApi;

  constructor(http: KubeHttp) {
    this.#http = http;
    this.#api = new KubeApi(http);
  }

  // Gates that are evaluated at the same time share these two reads.
  readonly readNamespace = shareReads(name =>
    this.#api.read<Namespace>(KINDS.namespaces, { name }),
  );

  readonly listPolicies = shareReads(namespace =>
    this.#list<NetworkPolicy>(NETWORK_POLICIES, namespace),
  );

  readonly #readSlice = shareReads(name =>
    this.#api.read<EndpointSlice>(ENDPOINT_SLICES, {
      namespace: 'default',
      name,
    }),
  );

  /** Where the Service `kubernetes` leads, which is what network policies see. */
  async readApiServerEndpoints(): Promise<ApiServerEndpoints> {
    const slice = await this.#readSlice('kubernetes');
    return {
      addresses: (slice?.endpoints ?? [])
        .flatMap(each => each.addresses)
        .sort(),
      ports: (slice?.ports ?? []).map(({ port }) => port),
    };
  }

  /** True for the cluster of `npm start`, which names itself in its version. */
  async isEmbedded(): Promise<boolean> {
    const { gitVersion } = await this.#http.request<{ gitVersion?: string }>({
      path: '/version',
    });
    return gitVersion?.endsWith('-agent-workloads-embedded') === true;
  }

  listWorkflowPods({ namespace, name }: ObjectRef): Promise<WorkflowPod[]> {
    return this.#list(KINDS.pods, namespace, `${WORKFLOW_LABEL}=${name}`);
  }

  async #list<T>(
    kind: KindInfo,
    namespace: string,
    labelSelector?: string,
  ): Promise<T[]> {
    try {
      const { items } = await this.#http.request<{ items: T[] }>({
        path: buildResourcePath(kind, { namespace }),
        query: { labelSelector },
      });
      return items;
    } catch (error) {
      throw translateError(error, `listing ${kind.plural} in ${namespace}`);
    }
  }
}
