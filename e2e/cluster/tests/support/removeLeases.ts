import { beforeAll, expect } from 'vitest';
import { KubeApi } from './KubeApi';
import { PORTAL } from './portalAccount';

// Leases outlive a backend, and keep out the next one if it has another integrity key. Each file is a new installation.
beforeAll(async () => {
  const { status } = await KubeApi.asAdmin().delete(
    `/apis/coordination.k8s.io/v1/namespaces/${PORTAL.namespace}/leases`,
  );
  expect(status).toBe(200);
});
