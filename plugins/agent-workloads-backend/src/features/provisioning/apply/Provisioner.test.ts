import { mockServices } from '@backstage/backend-test-utils';
import { ServiceUnavailableError } from '@backstage/errors';
import { aTemplate, FakeClock } from '../../../testUtils';
import { InMemoryObjects, refusal } from '../__testUtils__/InMemoryObjects';
import { createRecords } from '../__testUtils__/createRecords';
import { Provisioner } from './Provisioner';
import type { ManifestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const namespace = 'team-a';
const aNamespace = {
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: {
    name: namespace,
    labels: {
      'agent-workloads.io/environment': 'true',
      'pod-security.kubernetes.io/enforce': 'restricted',
    },
  },
};
const ROLE = 'agent-workloads-provisioner-environment';
const aBinding = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  metadata: { name: 'provisioner' },
  roleRef: { kind: 'ClusterRole', name: ROLE },
  subjects: [
    {
      kind: 'ServiceAccount',
      name: 'agent-workloads-provisioner',
      namespace: 'agent-workloads-system',
    },
  ],
};
const object = (kind: string, name: string, rest: object = {}) => ({
  apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1',
  kind,
  metadata: { name },
  ...rest,
});
const aSecret = (keys: string) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: {
    name: 'secret',
    annotations: {
      'agent-workloads.io/secret-source': 'generate',
      'agent-workloads.io/generate-keys': keys,
    },
  },
});

let objects: InMemoryObjects;
let clock: FakeClock;

beforeEach(() => {
  objects = new InMemoryObjects();
  clock = new FakeClock();
  objects.put({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: ROLE },
  });
});

function provisioner(config: object = {}) {
  return new Provisioner({
    ...createRecords(),
    objects,
    config: {
      namespaces: ['team-*'],
      kinds: [],
      secrets: {},
      sharedServices: [],
      ...config,
    },
    clock,
    logger: mockServices.logger.mock(),
  });
}
const BY = {
  fieldManager: 'user:default/petra',
  mayGovern: (): boolean => true,
};
const apply = (...manifests: Array<Record<string, unknown>>) =>
  provisioner().apply({ manifests, namespace }, BY);
const short = ({ objects: all }: ManifestResult) =>
  all.map(({ kind, outcome }) => `${kind} ${outcome}`);

it('opens a new namespace first, waits for its rights, rehearses the rest and applies it', async () => {
  let asked = 0;
  // The authorizer learns about the binding with a delay.
  objects.allowed = () => {
    asked += 1;
    return asked > 2;
  };
  const applying = apply(object('ConfigMap', 'a'), aBinding, aNamespace);
  await clock.advance(1_000);
  expect(short(await applying)).toEqual([
    'Namespace created',
    'RoleBinding created',
    'ConfigMap created',
  ]);
  expect(objects.calls).toEqual([
    'try Namespace team-a',
    'apply Namespace team-a',
    'apply RoleBinding provisioner',
    'try ConfigMap a',
    'apply ConfigMap a',
  ]);
});

it('says what to bind when the rights do not come', async () => {
  objects.put(aNamespace);
  objects.allowed = () => false;
  const applying = apply(object('ConfigMap', 'a'), object('Service', 'b'));
  await clock.advance(15_000);
  const result = await applying;
  expect(short(result)).toEqual(['ConfigMap failed', 'Service skipped']);
  expect(result.objects[0]?.message).toContain(
    `gives it the ClusterRole ${ROLE}`,
  );

  const plan = await provisioner().plan(
    { manifests: [object('ConfigMap', 'a'), aBinding], namespace },
    BY,
  );
  expect(plan.objects.map(({ message }) => message)).toEqual([
    undefined,
    expect.stringContaining('because the provisioner has no permissions'),
  ]);
});

it('tells everything that a rehearsal finds, and applies nothing', async () => {
  objects.put(aNamespace);
  objects.fail('apply', 'Service', refusal(422, 'no ports'), true);
  objects.fail('apply', 'Deployment', refusal(403, 'exceeded quota: x'), true);
  const manifests = ['ConfigMap', 'Service', 'Deployment'].map(kind =>
    object(kind, 'a'),
  );
  const result = await apply(...manifests);
  expect(result.complete).toBe(false);
  expect(short(result)).toEqual([
    'ConfigMap skipped',
    'Service failed',
    'Deployment failed',
  ]);
  expect(objects.get('ConfigMap', 'a', namespace)).toBeUndefined();

  const plan = await provisioner().plan({ manifests, namespace }, BY);
  expect(short(plan)).toEqual([
    'ConfigMap created',
    'Service failed',
    'Deployment failed',
  ]);
});

it('a cluster that is away before the first change is an error', async () => {
  objects.put(aNamespace);
  objects.away('read', 'ConfigMap');
  await expect(apply(object('ConfigMap', 'a'))).rejects.toMatchObject({
    name: 'ServiceUnavailableError',
  });
});

it('a cluster that goes away while it rehearses in a new namespace leaves an account of what was made', async () => {
  objects.away('read', 'ConfigMap');
  const result = await apply(
    aNamespace,
    object('ConfigMap', 'a'),
    object('ConfigMap', 'b'),
  );
  expect(short(result)).toEqual([
    'Namespace created',
    'ConfigMap failed',
    'ConfigMap skipped',
  ]);
});

it('a cluster that goes away while it waits for rights, too', async () => {
  objects.put(aNamespace);
  objects.allowed = () => {
    // Fails once the binding exists.
    if (objects.get('RoleBinding', 'provisioner', namespace))
      throw new ServiceUnavailableError('it does not answer');
    return false;
  };
  expect(short(await apply(aBinding, object('ConfigMap', 'a')))).toEqual([
    'RoleBinding created',
    'ConfigMap failed',
  ]);
});

it('asks for install/ when a role is missing, and makes nothing', async () => {
  objects.stored.clear();
  await expect(apply(aNamespace, aBinding)).rejects.toMatchObject({
    name: 'InputError',
    message: expect.stringMatching(/must apply install\/ first/),
  });
  expect(objects.calls).toEqual([]);
});

it('applies in the name of whoever asks', async () => {
  objects.put(aNamespace);
  await apply(object('ConfigMap', 'a'));
  expect(
    objects.get('ConfigMap', 'a', namespace)?.metadata.managedFields,
  ).toEqual([{ manager: BY.fieldManager, operation: 'Apply' }]);
});

describe('a pipeline with a budget', () => {
  const { apiVersion, kind, spec } = aTemplate();
  const managedFields = [{ manager: BY.fieldManager, operation: 'Apply' }];
  const limitedTo = (monthUsd: number, name = 'pipeline') => {
    const annotations = {
      'agent-workloads.io/budget': JSON.stringify({ monthUsd }),
    };
    return {
      apiVersion,
      kind,
      metadata: { name, namespace, annotations },
      spec,
    };
  };
  const delegated = { ...BY, isDelegated: true };
  beforeEach(() => {
    const pipeline = limitedTo(10);
    objects.put(aNamespace);
    objects.put({
      ...pipeline,
      metadata: { ...pipeline.metadata, managedFields },
    });
  });

  it.each([
    [{ ...BY, mayGovern: (): boolean => false }, 'Only administrators'],
    [delegated, 'Only a person'],
  ])(
    'can be lowered, but raised only by a person who governs it',
    async (author, reason) => {
      const setTo = (usd: number, by = author) =>
        provisioner().apply({ manifests: [limitedTo(usd)] }, by);
      expect((await setTo(5)).complete).toBe(true);
      expect((await setTo(6)).objects[0]?.message).toContain(reason);
      expect((await setTo(6, BY)).complete).toBe(true);
    },
  );

  it('is not deleted by an MCP client', async () => {
    const request = {
      manifests: [limitedTo(1, 'other')],
      prune: { labelSelector: 'a=b' },
    };
    const result = await provisioner().apply(request, delegated);
    expect(result.objects[1]?.message).toContain('Only a person');
  });
});

describe('for a token that may not change policies', () => {
  const client = { ...BY, policyDenial: 'It lacks the claim' };
  const policies = object('ConfigMap', 'agent-workloads-policies');
  const other = object('ConfigMap', 'a');
  beforeEach(() => objects.put(aNamespace));

  it('writes no policies, and nothing else of that request', async () => {
    const request = { manifests: [other, policies], namespace };
    await expect(provisioner().apply(request, client)).rejects.toThrow(
      client.policyDenial,
    );
    expect(short(await apply(other))).toEqual(['ConfigMap created']);
  });

  it('prunes no policies', async () => {
    const labels = { a: 'b' };
    const name = 'agent-workloads-policies';
    objects.put({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name,
        namespace,
        labels,
        managedFields: [{ manager: BY.fieldManager, operation: 'Apply' }],
      },
    });
    const result = await provisioner().apply(
      { manifests: [other], namespace, prune: { labelSelector: 'a=b' } },
      client,
    );
    expect(result.objects[1]).toMatchObject({
      name,
      outcome: 'failed',
      message: expect.stringContaining(client.policyDenial),
    });
  });
});

describe('for somebody who may not change what decides in pipelines', () => {
  const launcher = { ...BY, mayGovern: () => false };
  const { apiVersion, kind, spec } = aTemplate();
  const metadata = { name: 'pipeline', namespace };
  const gated = { apiVersion, kind, metadata, spec };
  const ungated = { ...gated, spec: { ...spec, entrypoint: 'synthesis' } };
  const improved = {
    ...gated,
    metadata: { ...metadata, annotations: { a: 'b' } },
  };
  beforeEach(() => objects.put(aNamespace));

  it('makes a pipeline, and changes the rest of it', async () => {
    for (const manifest of [gated, improved]) {
      const result = await provisioner().apply(
        { manifests: [manifest] },
        launcher,
      );
      expect(result.complete).toBe(true);
    }
  });

  it.each(['plan', 'apply'] as const)(
    'does not %s a pipeline that goes round its gate',
    async what => {
      objects.put(gated);
      const result = await provisioner()[what](
        { manifests: [ungated] },
        launcher,
      );
      expect(result.objects).toEqual([
        expect.objectContaining({
          outcome: 'failed',
          message: expect.stringMatching(
            /changes its entrypoint\. Only administrators can do that in team-a/,
          ),
        }),
      ]);
      expect(objects.calls).toEqual(['try WorkflowTemplate pipeline']);
      const governed = await provisioner()[what]({ manifests: [ungated] }, BY);
      expect(governed.complete).toBe(true);
    },
  );

  it.each(['plan', 'apply'] as const)(
    'does not %s a Secret before a gate, also through a new template',
    async what => {
      const labels = { 'agent-workloads.io/pipeline': 'true' };
      const pipeline = { ...gated, metadata: { ...metadata, labels } };
      const container = { envFrom: [{ secretRef: { name: 'bank' } }] };
      const exit = { templateRef: { name: 'shared', template: 'pay' } };
      objects.put(pipeline);
      for (const manifests of [
        [{ ...pipeline, spec: { ...spec, templateDefaults: { container } } }],
        [
          { ...pipeline, spec: { ...spec, hooks: { exit } } },
          {
            ...gated,
            metadata: { name: 'shared', namespace },
            spec: { templates: [{ name: 'pay', container }] },
          },
        ],
      ]) {
        const result = await provisioner()[what]({ manifests }, launcher);
        expect(result.objects.at(-1)?.message).toMatch(
          /the Secret bank\. .* ask administrators/,
        );
        expect(objects.get(kind, 'pipeline', namespace)?.spec).toEqual(spec);
        expect((await provisioner().plan({ manifests }, BY)).complete).toBe(
          true,
        );
      }
    },
  );

  it('does not delete one to make another in its place', async () => {
    const managedFields = [{ manager: BY.fieldManager, operation: 'Apply' }];
    objects.put({
      ...gated,
      metadata: { ...metadata, name: 'old', managedFields },
    });
    const request = { manifests: [gated], prune: { labelSelector: 'a=b' } };
    const result = await provisioner().apply(request, launcher);
    expect(short(result)).toEqual([
      'WorkflowTemplate created',
      'WorkflowTemplate failed',
    ]);
    expect(objects.get('WorkflowTemplate', 'old', namespace)).toBeDefined();
  });
});

it.each(['plan', 'apply'] as const)(
  'does not %s what would make an environment of a namespace that somebody has',
  async what => {
    objects.put({ ...aNamespace, metadata: { name: namespace } });
    for (const manifest of [aNamespace, object('ConfigMap', 'a')])
      await expect(
        provisioner()[what]({ manifests: [manifest], namespace }, BY),
      ).rejects.toMatchObject({
        name: 'ConflictError',
        message: expect.stringMatching(/team-a exists, but it is not an env/),
      });
    expect(objects.calls).toEqual([]);
  },
);

it('names twenty problems and counts the others', async () => {
  const manifests = Array.from({ length: 25 }, (_, index) =>
    object('ConfigMap', `a${index}`, { status: {} }),
  );
  await expect(apply(...manifests)).rejects.toThrow(/and 5 more$/);
});

it('refuses an extra kind that belongs to the whole cluster', async () => {
  jest.spyOn(objects, 'discoverKind').mockResolvedValue({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    plural: 'configmaps',
    namespaced: false,
  });
  await expect(apply(object('ConfigMap', 'a'))).rejects.toMatchObject({
    name: 'NotAllowedError',
    message: expect.stringContaining('is a cluster-wide object'),
  });
  await expect(
    provisioner().status([
      { apiVersion: 'v1', kind: 'ConfigMap', namespace, name: 'a' },
    ]),
  ).rejects.toThrow('is a cluster-wide object');
});

it("gives nobody a value of config that is for another team's namespace", async () => {
  const config = {
    secrets: { s3: { secretkey: 'hunter2' } },
    secretNamespaces: { s3: ['team-b'] },
  };
  const annotations = { 'agent-workloads.io/secret-source': 'config:s3' };
  const manifests = [
    object('Secret', 'mine', { metadata: { name: 'mine', annotations } }),
  ];
  await expect(
    provisioner(config).apply({ manifests, namespace }, BY),
  ).rejects.toThrow(/this namespace has no such secret/);
  expect(objects.calls).toEqual([]);
});

describe('Secrets', () => {
  beforeEach(() => objects.put(aNamespace));
  const getData = () => objects.get('Secret', 'secret', namespace)?.data ?? {};

  it('get what they lack, and keep what they have', async () => {
    await apply(aSecret('a'));
    const first = getData();
    await apply(aSecret('a,b'));
    expect(getData()).toEqual({ ...first, b: expect.any(String) });
    const filled = getData();
    await apply(aSecret('a,b'));
    expect(getData()).toEqual(filled);
  });

  it('keep what somebody else has made at the same time', async () => {
    const theirs = { data: { a: 'dGhlaXJz' } };
    jest.spyOn(objects, 'create').mockImplementationOnce(async () => {
      objects.put({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'secret', namespace },
        ...theirs,
      });
      throw refusal(409, 'already exists');
    });
    await apply(aSecret('a'));
    expect(getData()).toEqual(theirs.data);
  });

  it('are told as failed when others never stop changing them', async () => {
    objects.fail('create', 'Secret', refusal(409, 'modified'));
    const result = await apply(aSecret('a'));
    expect(result.objects[0]).toMatchObject({
      outcome: 'failed',
      message: expect.stringContaining('at the same time'),
    });
  });
});

describe('pruning', () => {
  const applied = (name: string, manager = BY.fieldManager) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name,
      namespace,
      managedFields: [{ manager, operation: 'Apply' }],
    },
  });
  const request = {
    manifests: [object('Service', 'a')],
    namespace,
    prune: { labelSelector: 'a=b' },
  };
  beforeEach(() => {
    objects.put(aNamespace);
    objects.put(applied('old'));
    objects.put(applied('foreign', 'kubectl'));
  });

  it('tells what it would delete, deletes it, and leaves the rest', async () => {
    expect(short(await provisioner().plan(request, BY))).toEqual([
      'Service created',
      'ConfigMap pruned',
    ]);
    expect(objects.get('ConfigMap', 'old', namespace)).toBeDefined();
    await provisioner().apply(request, BY);
    expect(objects.get('ConfigMap', 'old', namespace)).toBeUndefined();
    expect(objects.get('ConfigMap', 'foreign', namespace)).toBeDefined();
  });

  const patch = 'imagePullSecrets: [{ name: old-key }]';
  it.each([
    ['WorkflowTemplate', { spec: { imagePullSecrets: [{ name: 'old-key' }] } }],
    ['WorkflowTemplate', { spec: { templates: [{ podSpecPatch: patch }] } }],
    ['Workflow', { status: { a: { secretKeyRef: { name: 'old-key' } } } }],
  ])('keeps only the Secret that a %s refers to', async (kind, content) => {
    for (const name of ['old-key', 'unused'])
      objects.put({ ...applied(name), kind: 'Secret' });
    objects.put({ ...applied('user', 'argo'), kind, ...content });
    const result = await provisioner().apply(request, BY);
    expect(result.objects.filter(each => each.kind === 'Secret')).toMatchObject(
      [
        { outcome: 'unchanged', message: expect.stringMatching(/user refers/) },
        { outcome: 'pruned' },
      ],
    );
  });

  it("deletes an environment's object only with the template that is known to have created it", async () => {
    const update = (template: string, ...names: string[]) => {
      const annotations = {
        'agent-workloads.io/platform-values': JSON.stringify({
          values: {},
          template,
        }),
      };
      const metadata = { name: 'agent-workloads-environment', annotations };
      const manifests = [
        object('ConfigMap', '', { metadata }),
        ...names.map(name => object('ConfigMap', name)),
      ];
      return provisioner().apply({ ...request, manifests }, BY);
    };
    const listLeft = () =>
      ['old', 'litellm', 'own'].filter(name =>
        objects.get('ConfigMap', name, namespace),
      );
    objects.put(applied('litellm'));
    await update('template:default/a', 'own');
    await update('template:default/b');
    expect(listLeft()).toEqual(['old', 'own']);
    await update('template:default/a');
    expect(listLeft()).toEqual(['old']);
  });

  it('tells when it may not look, and when it may not delete', async () => {
    objects.fail('remove', 'ConfigMap', refusal(403, 'no'));
    expect(short(await provisioner().apply(request, BY))).toEqual([
      'Service created',
      'ConfigMap failed',
    ]);
    objects.fail('list', 'ConfigMap', refusal(403, 'no'));
    const result = await provisioner().apply(request, BY);
    expect(result.complete).toBe(false);
    expect(result.objects[1]?.message).toContain("Can't list the objects");
  });
});

it('says of objects that it may not read that it may not', async () => {
  objects.fail('read', 'Service', refusal(403, 'no'));
  const key = (kind: string, name: string) => ({
    apiVersion: 'v1',
    kind,
    namespace,
    name,
  });
  objects.put({
    ...object('ConfigMap', 'a'),
    metadata: { name: 'a', namespace },
  });
  const states = await provisioner().status([
    key('ConfigMap', 'a'),
    key('Service', 'b'),
  ]);
  expect(states.map(({ state }) => state)).toEqual(['Ready', 'Waiting']);
});

describe('the volume of a StatefulSet', () => {
  const aDatabase = (storageClassName?: string) =>
    object('StatefulSet', 'postgres', {
      apiVersion: 'apps/v1',
      spec: {
        selector: { matchLabels: { app: 'postgres' } },
        volumeClaimTemplates: [
          { metadata: { name: 'data' }, spec: { storageClassName } },
        ],
      },
    });
  const aVolume = (spec: object) =>
    object('PersistentVolume', 'disk', { spec });
  const existing = (kind: string, name: string) =>
    object(kind, name, { metadata: { name, namespace } });
  const planDatabase = async (name?: string) => {
    const manifests = [aNamespace, aDatabase(name)];
    const plan = await provisioner().plan({ manifests, namespace }, BY);
    expect(plan.complete).toBe(true);
    return plan.objects[1]?.message ?? '';
  };
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };

  it.each([
    [undefined, /no default StorageClass.*class \(gp2\)/],
    ['fast', /no StorageClass fast.*class \(gp2\)/],
  ])(
    'is applied with a warning without the class %s',
    async (name, message) => {
      objects.put(object('StorageClass', 'gp2'));
      objects.put(
        aVolume({
          storageClassName: name,
          claimRef: { namespace: 'other', name: 'data-postgres-0' },
        }),
      );
      expect(await planDatabase(name)).toMatch(message);
      const applied = await apply(aNamespace, aDatabase(name));
      expect(applied.complete).toBe(true);
      const [, database] = await provisioner().status(applied.objects);
      expect(database).toMatchObject({
        state: 'Waiting',
        message: expect.stringMatching(message),
      });
    },
  );

  it('keeps the class of a claim that is still pending', async () => {
    objects.put(object('StorageClass', 'gp2'));
    objects.put({
      ...existing('PersistentVolumeClaim', 'data-postgres-0'),
      spec: { storageClassName: 'fast' },
      status: { phase: 'Pending' },
    });
    expect(await planDatabase('gp2')).toMatch(
      /^Warning: .*no StorageClass fast/,
    );
  });

  it.each([
    [
      'the default class',
      undefined,
      object('StorageClass', 'gp2', { metadata: { name: 'gp2', annotations } }),
    ],
    ['a named class', 'fast', object('StorageClass', 'fast')],
    ['a static volume', undefined, aVolume({})],
    [
      'a static volume with a class',
      'manual',
      aVolume({ storageClassName: 'manual' }),
    ],
    [
      'an existing claim',
      'gone',
      existing('PersistentVolumeClaim', 'data-postgres-0'),
    ],
  ])('can come from %s', async (_, name, source) => {
    objects.put(source);
    expect(await planDatabase(name)).not.toContain('Warning');
  });

  it.each(['StorageClass', 'PersistentVolume'])(
    'says that the provisioner may not list each %s',
    async kind => {
      objects.fail('list', kind, refusal(403, 'no'));
      expect(await planDatabase()).toMatch(/wasn't checked|can't list/);
    },
  );
});

describe('what is not ready yet', () => {
  const place = { namespace, uid: 'u' };
  const postgres = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'postgres', ...place, generation: 1 },
    spec: { replicas: 1, selector: { matchLabels: { app: 'postgres' } } },
    status: { observedGeneration: 1, readyReplicas: 0 },
  };
  const key = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    namespace,
    name: 'postgres',
  };

  it('says why, as its warnings tell', async () => {
    objects.put(postgres);
    objects.put({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'postgres.1', ...place },
      reason: 'FailedCreate',
      message: 'exceeded quota: agent-workloads',
      type: 'Warning',
    });
    await expect(provisioner().status([key])).resolves.toEqual([
      {
        ...key,
        state: 'Waiting',
        message:
          '0 of 1 replicas are ready: FailedCreate: exceeded quota: agent-workloads',
      },
    ]);
  });

  it('names all missing Secrets with their keys, and gives up when nobody creates them for a minute', async () => {
    const use = (name: string, part: string) => ({
      valueFrom: { secretKeyRef: { name, key: part } },
    });
    const env = [
      use('s3', 'accesskey'),
      use('s3', 'secretkey'),
      use('db', 'a'),
    ];
    const template = { spec: { containers: [{ env }] } };
    objects.put({ ...postgres, spec: { ...postgres.spec, template } });
    objects.put({ ...object('Pod', 'postgres-0'), metadata: place });
    const message = `0 of 1 replicas are ready: ${[
      's3 --from-literal=accesskey=… --from-literal=secretkey=…',
      'db --from-literal=a=…',
    ]
      .map(
        secret =>
          `The Secret ${
            secret.split(' ')[0]
          } does not exist. The StatefulSet postgres needs it. To repair this, run:\nkubectl -n ${namespace} create secret generic ${secret} --dry-run=client -o yaml | kubectl apply -f -`,
      )
      .join('\n')}`;
    const status = () => provisioner().status([key]);
    expect(await status()).toEqual([{ ...key, state: 'Waiting', message }]);
    await clock.advance(61_000);
    expect(await status()).toEqual([{ ...key, state: 'Failed', message }]);
    for (const name of ['s3', 'db'])
      objects.put({
        ...object('Secret', name),
        metadata: { name, namespace },
        data: { accesskey: 'YQ==', secretkey: 'YQ==', a: 'YQ==' },
      });
    expect(await status()).toMatchObject([{ state: 'Waiting' }]);
  });

  it('gives up on a missing pull Secret only if the image needs it', async () => {
    const template = { spec: { imagePullSecrets: [{ name: 'registry' }] } };
    objects.put({ ...postgres, spec: { ...postgres.spec, template } });
    const pod = objects.put({
      ...object('Pod', 'postgres-0'),
      metadata: place,
    });
    await clock.advance(61_000);
    expect(await provisioner().status([key])).toMatchObject([
      { state: 'Waiting' },
    ]);
    const state = { waiting: { reason: 'ImagePullBackOff' } };
    objects.put({ ...pod, status: { containerStatuses: [{ state }] } });
    expect(await provisioner().status([key])).toMatchObject([
      {
        state: 'Failed',
        message: expect.stringContaining('pull Secret registry does not exist'),
      },
    ]);
  });

  const REFUSED =
    'pods "postgres-0" is forbidden: unable to validate against any security context constraint';

  it.each([
    ['Failed', REFUSED, 40, 1],
    ['Waiting', REFUSED, 5, 1],
    ['Waiting', REFUSED, 40, 120],
    ['Waiting', 'pods "postgres-0" is forbidden: exceeded quota: a', 40, 1],
  ])(
    'is %s after "%s", %d s after its creation and %d s ago',
    async (state, message, after, ago) => {
      objects.put(postgres);
      await clock.advance(after * 1000);
      const lastTimestamp = clock.now().toISOString();
      objects.put({
        ...object('Event', 'refused', { message, lastTimestamp }),
        metadata: place,
      });
      await clock.advance(ago * 1000);
      expect(await provisioner().status([key])).toMatchObject([{ state }]);
    },
  );

  it('gives up on a Deployment whose pods stay refused', async () => {
    const kind = 'Deployment';
    const conditions = [
      { type: 'ReplicaFailure', status: 'True', message: REFUSED },
      {
        type: 'Progressing',
        status: 'True',
        lastUpdateTime: clock.now().toISOString(),
      },
    ];
    objects.put({
      ...postgres,
      kind,
      status: { observedGeneration: 1, conditions },
    });
    const status = () => provisioner().status([{ ...key, kind }]);
    expect(await status()).toMatchObject([{ state: 'Waiting' }]);
    await clock.advance(31_000);
    expect(await status()).toMatchObject([
      { state: 'Failed', message: expect.stringContaining('omitUserIds') },
    ]);
  });

  it('is told without a reason by an account that may not look', async () => {
    objects.put(postgres);
    objects.fail('list', 'Pod', refusal(403, 'no'));
    await expect(provisioner().status([key])).resolves.toEqual([
      { ...key, state: 'Waiting', message: '0 of 1 replicas are ready' },
    ]);
  });
});

describe('a Job that failed', () => {
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'prepare', namespace },
    spec: { selector: { matchLabels: { job: 'prepare' } } },
  };
  const FAILED = {
    type: 'Failed',
    status: 'True',
    message: 'Job has reached the specified backoff limit',
  };

  beforeEach(() => {
    objects.put({ ...job, status: { conditions: [FAILED] } });
  });

  it('says what its pod said last', async () => {
    const message = 'password authentication failed';
    const terminated = { exitCode: 1, message };
    objects.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'prepare-1', namespace },
      status: { containerStatuses: [{ state: { terminated } }] },
    });
    const { apiVersion, kind, metadata } = job;
    await expect(
      provisioner().status([{ apiVersion, kind, ...metadata }]),
    ).resolves.toMatchObject([
      {
        state: 'Failed',
        message: `${FAILED.message}: pod prepare-1: ${message}`,
      },
    ]);
  });

  it('runs again when it is applied again', async () => {
    expect(short(await apply(job))).toEqual(['Job created']);
    expect(objects.get('Job', 'prepare', namespace)?.status).toBeUndefined();
  });

  it('stays as long as that is only planned', async () => {
    const plan = await provisioner().plan({ manifests: [job], namespace }, BY);
    expect(short(plan)).toEqual(['Job created']);
    expect(objects.get('Job', 'prepare', namespace)?.status).toBeDefined();
  });
});

describe('an environment whose removal nobody finished', () => {
  const REMOVING = 'agent-workloads.io/removing';
  const mark = object('ConfigMap', 'agent-workloads-environment');
  const annotations = () =>
    objects.get('ConfigMap', mark.metadata.name, namespace)?.metadata
      .annotations;

  beforeEach(() => {
    objects.put(aNamespace);
    objects.put({
      ...mark,
      metadata: {
        ...mark.metadata,
        namespace,
        annotations: { [REMOVING]: '2026-11-24T00:00:00Z', kept: 'yes' },
      },
    });
    objects.put({
      ...object('ResourceQuota', 'agent-workloads-removal'),
      metadata: { name: 'agent-workloads-removal', namespace },
    });
  });

  it('is open again when it is applied again, and that is told', async () => {
    const result = await apply(mark);
    expect(result.complete).toBe(true);
    expect(result.objects).toContainEqual(
      expect.objectContaining({
        kind: 'ResourceQuota',
        name: 'agent-workloads-removal',
        outcome: 'pruned',
      }),
    );
    expect(annotations()).toEqual({ kept: 'yes' });
    expect(
      objects.get('ResourceQuota', 'agent-workloads-removal', namespace),
    ).toBeUndefined();
  });

  it('stays closed while that is only planned, or something else is applied', async () => {
    const plan = await provisioner().plan({ manifests: [mark], namespace }, BY);
    expect(plan.objects).toContainEqual(
      expect.objectContaining({ kind: 'ResourceQuota', outcome: 'pruned' }),
    );
    await apply(object('ConfigMap', 'other'));
    expect(annotations()).toHaveProperty([REMOVING]);
    expect(
      objects.get('ResourceQuota', 'agent-workloads-removal', namespace),
    ).toBeDefined();
  });

  it('says what keeps it closed, and stays marked', async () => {
    objects.fail('remove', 'ResourceQuota', refusal(403, 'not yours'));
    const result = await apply(mark);
    expect(result.complete).toBe(false);
    expect(result.objects).toContainEqual(
      expect.objectContaining({
        name: 'agent-workloads-environment',
        outcome: 'failed',
        message: expect.stringContaining('unfinished removal'),
      }),
    );
    expect(annotations()).toHaveProperty([REMOVING]);
  });
});

it('updates no environment while a run would get its new images', async () => {
  const name = 'agent-workloads-environment';
  const withImage = (image: string) =>
    object('ConfigMap', name, { data: { agent_image: image } });
  const putRun = (parameter: object) =>
    objects.put({
      ...object('Workflow', 'old-1', {
        spec: { arguments: { parameters: [parameter] } },
      }),
      metadata: { name: 'old-1', namespace },
    });
  objects.put(aNamespace);
  await apply(withImage('steps:1'));
  const configMapKeyRef = { name, key: 'agent_image' };
  putRun({ name: 'agent_image', valueFrom: { configMapKeyRef } });
  await expect(
    apply(object('Service', 'a'), withImage('steps:2')),
  ).rejects.toMatchObject({
    name: 'ConflictError',
    message: expect.stringContaining('The run old-1 is unfinished'),
  });
  expect(objects.get('Service', 'a', namespace)).toBeUndefined();

  putRun({ name: 'agent_image', value: 'steps:1' });
  expect(short(await apply(withImage('steps:2')))).toEqual([
    'ConfigMap configured',
  ]);
});
