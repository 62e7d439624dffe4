import {
  isProvisionableNamespace,
  checkAllowlist,
  checkManifestSafety,
  type ProvisioningAllowlist,
} from './manifestRestrictions';
import { sortByApplyOrder } from './environmentKinds';
import type { Manifest } from './manifests';
import { matchesGlob } from '../../../core/domain/matchesGlob';

const LIMITS: ProvisioningAllowlist = {
  namespaces: ['team-*', 'lab'],
  kinds: [{ apiVersion: 'apps/v1', kind: 'DaemonSet' }],
};
const object = (
  apiVersion: string,
  kind: string,
  rest: object = {},
  namespace?: string,
): Manifest => ({
  apiVersion,
  kind,
  metadata: { name: 'it', ...(namespace && { namespace }) },
  ...rest,
});
const said = (
  problems: Array<{ path: string; message: string; forbidden?: true }>,
) =>
  problems.map(
    ({ path, message, forbidden }) =>
      `${forbidden ? 'forbidden' : 'wrong'}: ${path} ${message}`,
  );
const bounds = (manifest: Manifest, limits = LIMITS) =>
  said(checkAllowlist(manifest, 'm', limits));
const safety = (manifest: Manifest) => said(checkManifestSafety(manifest, 'm'));

describe('the bounds of config', () => {
  it.each([
    object('v1', 'ConfigMap', {}, 'team-a'),
    object('apps/v1', 'Deployment', {}, 'lab'),
    object('apps/v1', 'DaemonSet', {}, 'team-b'),
    object('argoproj.io/v1alpha1', 'WorkflowTemplate', {}, 'team-a'),
  ])('let $kind in', manifest => {
    expect(bounds(manifest)).toEqual([]);
  });

  it.each<[Manifest, RegExp]>([
    [
      object('v1', 'ConfigMap', {}, 'kube-system'),
      /^forbidden: m\.metadata\.namespace templates may not use the namespace kube-system. Allowed namespaces: team-\*, lab/,
    ],
    [
      object('v1', 'Namespace'),
      /^forbidden: m\.metadata\.name templates may not use the namespace it/,
    ],
    [
      object('v1', 'Namespace', {}, 'team-a'),
      /^wrong: m\.metadata\.namespace a Namespace can't have a namespace/,
    ],
    [object('v1', 'ConfigMap'), /^wrong: m\.metadata\.namespace is missing/],
    [
      object('rbac.authorization.k8s.io/v1', 'ClusterRole', {}, 'team-a'),
      /^forbidden: m\.kind templates may not apply the kind ClusterRole .*An administrator applies cluster-wide objects once/,
    ],
    [
      object('agent-workloads.io/v1alpha1', 'AgentWorkload', {}, 'team-a'),
      /^forbidden: m\.kind templates may not apply the kind AgentWorkload .*provisioning\.kinds/,
    ],
    [
      object('apps/v1beta1', 'Deployment', {}, 'team-a'),
      /^forbidden: m\.kind Deployment must have the apiVersion apps\/v1, not apps\/v1beta1/,
    ],
  ])('keep %j out', (manifest, message) => {
    expect(bounds(manifest)).toEqual([expect.stringMatching(message)]);
  });

  it('are closed when config names no namespace', () => {
    const manifest = object('v1', 'ConfigMap', {}, 'team-a');
    expect(bounds(manifest, { namespaces: [], kinds: [] })).toEqual([
      expect.stringMatching(
        /Allowed namespaces: none \(agentWorkloads\.provisioning/,
      ),
    ]);
  });

  it.each(['agent-workloads-system', 'default', 'kube-system'])(
    'never open %s, whatever the globs',
    name => {
      const manifest = object('v1', 'ConfigMap', {}, name);
      expect(bounds(manifest, { namespaces: ['*'], kinds: [] })).toHaveLength(
        1,
      );
    },
  );

  it.each(['..', '.', '', 'team-a/../kube-system', 'Team-a', 'team-a\n'])(
    'never open %j, which is no name of a namespace',
    name => {
      expect(isProvisionableNamespace(['*'], name)).toBe(false);
    },
  );

  it.each([
    ['team-*', 'team-a', true],
    ['team-*', 'team-', true],
    ['team-*', 'my-team-a', false],
    ['*-lab', 'a-lab', true],
    ['lab', 'lab2', false],
    ['a.c', 'abc', false],
  ])('read the glob %s on %s as %s', (glob, name, matches) => {
    expect(matchesGlob([glob], name)).toBe(matches);
  });
});

describe('a Namespace', () => {
  it('is labelled as an environment and enforces restricted pods', () => {
    const labels = {
      'agent-workloads.io/environment': 'true',
      'pod-security.kubernetes.io/enforce': 'restricted',
    };
    const namespace = (all: Record<string, string>) => ({
      ...object('v1', 'Namespace'),
      metadata: { name: 'team-a', labels: all },
    });
    expect(safety(namespace(labels))).toEqual([]);
    expect(
      safety(
        namespace({
          ...labels,
          'pod-security.kubernetes.io/enforce': 'privileged',
        }),
      ),
    ).toEqual([expect.stringMatching(/enforce: "restricted"/)]);
    expect(safety(object('v1', 'Namespace'))).toHaveLength(2);
  });

  it.each([
    ['latest', 0],
    ['v1.25', 0],
    ['v1.34', 0],
    ['v1.0', 1],
    ['v1.24', 1],
    ['v1.250x', 1],
    ['', 1],
  ])(
    'does not restrict pods by the version %j of long ago',
    (version, problems) => {
      const namespace = {
        ...object('v1', 'Namespace'),
        metadata: {
          name: 'team-a',
          labels: {
            'agent-workloads.io/environment': 'true',
            'pod-security.kubernetes.io/enforce': 'restricted',
            'pod-security.kubernetes.io/enforce-version': version,
          },
        },
      };
      expect(safety(namespace)).toEqual(
        Array(problems).fill(
          expect.stringMatching(/must be latest, or v1\.25/),
        ),
      );
    },
  );
});

describe('a RoleBinding', () => {
  const binding = (name: string, subject: object, kind = 'ClusterRole') =>
    object(
      'rbac.authorization.k8s.io/v1',
      'RoleBinding',
      { roleRef: { kind, name }, subjects: [subject] },
      'team-a',
    );
  const account = (namespace?: string) => ({
    kind: 'ServiceAccount',
    name: 'a',
    namespace,
  });

  it.each<[string, object]>([
    ['agent-workloads-portal-environment', account('agent-workloads-system')],
    [
      'agent-workloads-provisioner-environment',
      account('agent-workloads-system'),
    ],
    ['agent-workloads-workflow', account('team-a')],
    ['agent-workloads-launcher', { kind: 'Group', name: 'team-a' }],
  ])('may give %s to %j', (role, subject) => {
    expect(safety(binding(role, subject))).toEqual([]);
  });

  it.each<[string, object, RegExp]>([
    ['cluster-admin', account('team-a'), /m\.roleRef must be one of/],
    ['admin', { kind: 'User', name: 'eve' }, /m\.roleRef must be one of/],
    [
      'agent-workloads-portal-environment',
      { kind: 'User', name: 'eve' },
      /m\.subjects\[0\] .* Only these can have it: ServiceAccounts of agent-workloads-system/,
    ],
    [
      'agent-workloads-workflow',
      account('team-b'),
      /ServiceAccounts of the same namespace/,
    ],
    ['agent-workloads-workflow', account(), /of the same namespace/],
    [
      'agent-workloads-viewer',
      { kind: 'Group', name: 'system:authenticated' },
      /whose names do not start with system:/,
    ],
  ])('may not give %s to %j', (role, subject, message) => {
    expect(safety(binding(role, subject))).toEqual([
      expect.stringMatching(message),
    ]);
  });

  it.each<[string, object, boolean]>([
    ['portal-environment', { kind: 'User', name: 'backend' }, true],
    ['portal-object-store', { kind: 'User', name: 'backend' }, true],
    ['provisioner-environment', { kind: 'User', name: 'builder' }, true],
    ['portal-environment', { kind: 'User', name: 'builder' }, false],
    ['portal-environment', { kind: 'Group', name: 'backend' }, false],
    ['portal-environment', account('agent-workloads-system'), false],
    ['provisioner-environment', { kind: 'User', name: 'backend' }, false],
  ])(
    'with configured users, may give %s to %j: %s',
    (role, subject, isAllowed) => {
      const users = { portalUser: 'backend', provisionerUser: 'builder' };
      const manifest = binding(`agent-workloads-${role}`, subject);
      expect(checkManifestSafety(manifest, 'm', users)).toHaveLength(
        isAllowed ? 0 : 1,
      );
    },
  );

  it('may not name a Role, which says nothing about what it allows', () => {
    const role = binding('agent-workloads-viewer', account('team-a'), 'Role');
    expect(safety(role)).toEqual([expect.stringMatching(/ClusterRoles of/)]);
  });
});

it('a Secret carries no values', () => {
  const secret = (rest: object) => object('v1', 'Secret', rest, 'team-a');
  expect(safety(secret({ type: 'Opaque', data: {} }))).toEqual([]);
  expect(
    safety(
      secret({ data: { a: 'aHVudGVyMg==' }, stringData: { b: 'hunter2' } }),
    ),
  ).toEqual([
    expect.stringMatching(/m\.data manifests must not contain secret values/),
    expect.stringMatching(
      /m\.stringData manifests must not contain secret values/,
    ),
  ]);
  expect(safety(secret({ stringData: { b: 'hunter2' } })).join()).not.toContain(
    'hunter2',
  );
  // The API server would repeat these values in its error.
  for (const stringData of ['hunter2', ['hunter2']])
    expect(safety(secret({ stringData }))).toEqual([
      expect.stringMatching(
        /m\.stringData manifests must not contain secret values/,
      ),
    ]);
});

it.each<[object, RegExp[]]>([
  [{ ports: [] }, []],
  [{ type: 'ClusterIP' }, []],
  [{ type: 'NodePort' }, [/m\.spec\.type must be ClusterIP/]],
  [
    { type: 'ExternalName', externalName: 'metadata.example' },
    [/m\.spec\.type must be ClusterIP/],
  ],
  [{ externalIPs: ['10.0.0.1'] }, [/m\.spec\.externalIPs is not allowed/]],
])('a Service %j opens nothing to the outside', (spec, messages) => {
  expect(safety(object('v1', 'Service', { spec }, 'team-a'))).toEqual(
    messages.map(message => expect.stringMatching(message)),
  );
});

it('orders what lets others in first, and what uses all of it last', () => {
  const kinds = [
    'AgentThing',
    'WorkflowTemplate',
    'Job',
    'Deployment',
    'Secret',
    'RoleBinding',
    'Namespace',
    'ResourceQuota',
  ];
  expect(
    sortByApplyOrder(kinds.map(kind => object('v1', kind))).map(
      ({ kind }) => kind,
    ),
  ).toEqual([
    'Namespace',
    'RoleBinding',
    'ResourceQuota',
    'Secret',
    'Deployment',
    'Job',
    'WorkflowTemplate',
    'AgentThing',
  ]);
});
