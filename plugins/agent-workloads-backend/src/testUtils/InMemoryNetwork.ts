import type { NetworkPolicy } from '../core/domain/pipeline/network/networkPolicies';
import type {
  ApiServerEndpoints,
  NetworkReader,
  WorkflowPod,
} from '../core/kube/KubeNetworkReader';

/** Gives every namespace the same labels, policies and pods. */
export class InMemoryNetwork implements NetworkReader {
  labels: Record<string, string> = {};
  /** The namespaces that don't exist. */
  readonly missing = new Set<string>();
  namespaceUid = 'namespace-uid';
  policies: NetworkPolicy[] = [];
  pods: WorkflowPod[] = [];
  apiServer: ApiServerEndpoints = { addresses: [], ports: [] };

  readNamespace: NetworkReader['readNamespace'] = async name =>
    this.missing.has(name)
      ? undefined
      : {
          metadata: {
            name,
            namespace: '',
            uid: this.namespaceUid,
            resourceVersion: '1',
            creationTimestamp: '2026-01-01T00:00:00Z',
            labels: this.labels,
          },
        };
  listPolicies = async () => this.policies;
  readApiServerEndpoints = async () => this.apiServer;
  isEmbedded = async () => false;
  listWorkflowPods = async () => this.pods;
}
