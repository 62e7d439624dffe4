import { ENVIRONMENT_IMAGES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { checkLitellm } from './checkLitellm';
import { buildEnvironmentForm } from './buildEnvironmentForm';

const SHIPPED = ENVIRONMENT_IMAGES.litellm;
const SHIPPED_TAG = SHIPPED.split(':')[1];
const OLD = 'ghcr.io/berriai/litellm:main-v1.77.5-stable';
const STEPS_SECRET = 'agent-workloads-litellm';

const metadata = {
  name: 'litellm',
  labels: {
    'app.kubernetes.io/name': 'litellm',
    'app.kubernetes.io/part-of': 'agent-workloads',
  },
};

function installed(image: string, secret = 'agent-workloads-litellm-master') {
  const valueFrom = { secretKeyRef: { name: secret, key: 'key' } };
  const env = [{ name: 'LITELLM_MASTER_KEY', valueFrom }];
  const spec = { containers: [{ image, env }] };
  return {
    pod: { kind: 'Pod', metadata, spec } as unknown as KubeObject,
    deployment: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { template: { spec } },
    } as unknown as KubeObject,
  };
}

describe('checkLitellm', () => {
  it.each([
    ['an old image', installed(OLD), /CVE-2026-42271.*rotate/],
    ['a shared key', installed(SHIPPED, STEPS_SECRET), /master key.*rotate/],
    ['an unknown version', installed('corp/gateway:1.0.2'), /^Not checked/],
  ])('flags %s', (_, { deployment }, reason) => {
    expect(checkLitellm([deployment], [])).toMatchObject([
      { healthy: false, reason: expect.stringMatching(reason) },
    ]);
  });

  it('flags an update until the old pod is gone', () => {
    const { deployment, pod } = installed(SHIPPED);
    const old = installed(OLD, STEPS_SECRET).pod;
    expect(checkLitellm([deployment], [pod, old])).toMatchObject([
      { healthy: false },
    ]);
    expect(checkLitellm([deployment], [pod])).toMatchObject([
      { healthy: true },
    ]);
  });
});

describe('the change form', () => {
  const formOf = (image: string, shared = {}) =>
    buildEnvironmentForm(
      { cluster: 'test', namespace: 'team-a' },
      [installed(image).deployment],
      shared,
    );

  it.each([
    [OLD, undefined],
    [`${OLD}@sha256:${'0'.repeat(64)}`, undefined],
    ['corp:5000/litellm:1.83.6', `corp:5000/litellm:${SHIPPED_TAG}`],
    ['ghcr.io/berriai/litellm:v1.999.0', 'ghcr.io/berriai/litellm:v1.999.0'],
    ['corp/gateway:1.0.2', 'corp/gateway:1.0.2'],
  ])('overrides the shipped image for %s with %s', (image, litellm) => {
    expect(formOf(image).values?.images).toEqual(litellm && { litellm });
  });

  it("prefers the platform's image, and says what the registry must have", () => {
    const images = { litellm: 'corp/litellm:1.999.0' };
    expect(formOf('corp/litellm:1.77.5', { images })).toMatchObject({
      values: { images },
      notInForm: [expect.stringContaining(`becomes ${images.litellm}`)],
    });
  });
});
