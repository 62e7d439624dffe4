import { describe, it } from 'vitest';
import { KubeConfig } from '@kubernetes/client-node';
import { KubeHttp } from '../engine/backend';
import {
  describeFoundNamespaces,
  type NamespaceTarget,
} from './describeFoundNamespaces';
import { describePatterns } from './describePatterns';

// To run this suite on a real control plane, set this to an administrator's kubeconfig.
const path = process.env.AGENT_WORKLOADS_CONTRACT_KUBECONFIG;

if (path) {
  const open = async (): Promise<NamespaceTarget> => {
    const config = new KubeConfig();
    config.loadFromFile(path);
    return {
      admin: new KubeHttp(() => config),
      access: { kind: 'kubeconfig', path },
    };
  };
  describeFoundNamespaces(path, open);
  describePatterns(path, open);
} else {
  describe('namespaces found by label in a real cluster', () => {
    it.skip('needs AGENT_WORKLOADS_CONTRACT_KUBECONFIG', () => undefined);
  });
}
