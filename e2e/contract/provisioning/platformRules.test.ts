import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';

const VALUES = {
  cluster: 'production',
  namespace: 'team-a',
  title: 'Team A',
  owner: 'group:default/team-a',
  agentImage: 'registry.example/agent-steps:1',
  bucket: 'team-a-artifacts',
  s3Endpoint: 'https://s3.example',
  installPostgres: true,
  installBrowserless: true,
  installLitellm: true,
  installOpa: true,
};
const CHANGES = {
  pipeline: 'change-component',
  changeImage: 'registry.example/change-steps:1',
  allowedRepositories: 'https://git.example/acme',
  gitProvider: 'github',
  githubAppId: '7',
};
const METADATA = {
  labels: { 'example.com/cost-center': '0042', on: 'yes' },
  annotations: { note: `a: 'b' # "c" \\ {d}` },
};
const SCHEDULING = {
  nodeSelector: { pool: 'batch' },
  tolerations: [{ key: 'batch', value: 'true', effect: 'NoSchedule' }],
};
const IDENTITY = {
  s3Identity: {
    credentialsUrl: 'https://sts.example',
    serviceAccountAnnotations: { role: 'role/{namespace}/{namespace}' },
  },
};

const render = (values: object) =>
  objectsOf(renderEnvironment({ ...VALUES, ...values }));

describe.each([
  ['Visual analysis', { installS3: true, s3Server: 'versitygw' }],
  ['changes', { ...CHANGES, installS3: true, s3Server: 'minio' }],
])("the platform's rules in an environment for %s", (_, values) => {
  const objects = render({
    ...values,
    ...METADATA,
    ...SCHEDULING,
    imagePullSecrets: ['config:registry', '123'],
    instanceID: '7',
    omitUserIds: true,
    reserveDisk: true,
  });
  const ofKind = (...kinds: string[]) =>
    objects.filter(({ kind }) => kinds.includes(kind));
  const spec = {
    ...SCHEDULING,
    imagePullSecrets: [{ name: 'registry' }, { name: '123' }],
  };

  it.each(ofKind('Deployment', 'StatefulSet', 'Job'))(
    'reach $metadata.name',
    object => {
      expect(object).toMatchObject({
        metadata: METADATA,
        spec: { template: { metadata: METADATA, spec } },
      });
    },
  );

  it.each(ofKind('WorkflowTemplate'))('reach $metadata.name', object => {
    expect(object).toMatchObject({
      metadata: {
        labels: { 'workflows.argoproj.io/controller-instanceid': '7' },
      },
      spec: { ...spec, podMetadata: METADATA },
    });
  });

  it('leave no user or group ID', () => {
    expect(JSON.stringify(objects)).not.toMatch(
      /runAsUser|runAsGroup|fsGroup\b/,
    );
  });

  it('request as much disk as each limit allows', () => {
    const sizes =
      JSON.stringify(objects).match(/(?<=ephemeral-storage[": ]+)\w+/g) ?? [];
    const requests = sizes.filter((_size, index) => index % 2 === 0);
    expect(requests).not.toEqual([]);
    expect(sizes).toEqual(requests.flatMap(size => [size, size]));
  });

  it('create only the pull Secret that comes from config', () => {
    expect(
      objects.filter(({ type }) => type === 'kubernetes.io/dockerconfigjson'),
    ).toMatchObject([{ metadata: { name: 'registry' } }]);
  });
});

it("starts a step's own init containers after Argo's", () => {
  const pipeline = render(CHANGES).find(
    ({ metadata }) => metadata.name === CHANGES.pipeline,
  );
  const { templates } = z
    .object({
      templates: z.array(
        z.object({ name: z.string(), podSpecPatch: z.string().default('') }),
      ),
    })
    .parse(pipeline?.spec);
  const patches = templates.map(({ name, podSpecPatch }) => [
    name,
    parse(podSpecPatch),
  ]);
  expect(Object.fromEntries(patches)).toMatchObject({
    checkout: { initContainers: [{ name: 'init' }, { name: 'read-token' }] },
    change: { initContainers: [{ name: 'init' }, { name: 'sandbox' }] },
    review: null,
  });
});

describe('s3Identity', () => {
  it('replaces all static keys', () => {
    const objects = render({ ...IDENTITY, s3TemporaryKeys: true });
    const text = JSON.stringify(objects);
    expect(text).not.toMatch(/accesskey|secretkey|sessiontoken/);
    expect(text).toContain('useSDKCreds: true');
    expect(objects.find(({ kind }) => kind === 'ServiceAccount')).toMatchObject(
      {
        metadata: { annotations: { role: 'role/team-a/team-a' } },
      },
    );
    expect(objects.find(({ kind }) => kind === 'Job')).toHaveProperty(
      'spec.template.spec.serviceAccountName',
      'agent-workloads-workflow',
    );
  });

  it('has no effect on an environment for changes', () => {
    expect(render({ ...CHANGES, ...IDENTITY })).toEqual(render(CHANGES));
  });
});
