import { mockServices } from '@backstage/backend-test-utils';
import { parse, parseAllDocuments } from 'yaml';
import { SECRET_PROTECTION } from './emptySecrets';
import {
  preparePullRequest,
  type PullRequestInput,
} from './preparePullRequest';
import { resolveRepository } from './resolveRepository';

const FOLDER = 'environments/prod/team-a';
const anObject = (namespace: string, owner = 'a') =>
  `metadata:\n  namespace: ${namespace}\n  annotations:\n    agent-workloads.io/owner: ${owner}\n`;
const aSecret = (name: string) =>
  `---\nkind: Secret\nmetadata:\n  name: ${name}\n  annotations:\n    agent-workloads.io/secret-source: generate\n`;
/** As 0.6.0 left it. */
const RELEASED = {
  [`${FOLDER}/kustomization.yaml`]:
    'resources:\n  - secrets.yaml\n  - configmap.yaml\n  - team-access.yaml\n',
  [`${FOLDER}/configmap.yaml`]: anObject('team-a'),
  [`${FOLDER}/secrets.yaml`]: `# Without values.\n${aSecret('s3')}${aSecret(
    'postgres',
  )}`,
  [`${FOLDER}/team-access.yaml`]: 'kind: RoleBinding\n',
  [`${FOLDER}/services/opa/opa.yaml`]: 'kind: Deployment\n',
};
const ENVIRONMENT = {
  'kustomization.yaml': 'resources:\n  - secrets.yaml\n  - configmap.yaml\n',
  'configmap.yaml': anObject('team-a'),
  'secrets.yaml': aSecret('s3'),
};

const prepare = (
  stored: Record<string, string>,
  rendered: Record<string, string>,
  more: Partial<PullRequestInput> = {},
) =>
  preparePullRequest({
    cluster: 'prod',
    namespace: 'team-a',
    repository: {
      provider: 'github',
      repoUrl: '',
      url: 'https://github.com/acme/gitops',
    },
    stored: new Map(Object.entries(stored)),
    rendered: new Map(Object.entries(rendered)),
    hasOneCluster: false,
    ...more,
  });
const preparePipeline = (
  stored: Record<string, string>,
  more: Partial<PullRequestInput> = {},
) =>
  prepare(
    stored,
    { 'pipeline.yaml': `${anObject('team-a')}spec: {}\n` },
    { pipeline: 'vouchers', ...more },
  );

describe('an environment from 0.6.0', () => {
  it('keeps and protects all its Secrets', () => {
    const { written } = prepare(RELEASED, ENVIRONMENT);
    expect(parse(written.get('kustomization.yaml') ?? '').resources).toContain(
      'secrets.yaml',
    );
    const secrets = parseAllDocuments(written.get('secrets.yaml') ?? '').map(
      document => document.toJS().metadata,
    );
    expect(secrets).toMatchObject(
      ['s3', 'postgres'].map(name => ({
        name,
        annotations: SECRET_PROTECTION,
      })),
    );
  });

  it("deletes only generated files, and names the company's line", () => {
    const { unneeded, description } = prepare(RELEASED, ENVIRONMENT);
    expect(unneeded).toEqual(['services/opa/opa.yaml']);
    expect(description).toMatch(
      /`kustomization.yaml` has no checksum.*- team-access.yaml/s,
    );
  });

  it('stays in its folder when the platform names another', () => {
    const repository = {
      provider: 'github',
      repoUrl: '',
      url: '',
      folder: 'clusters/prod',
    } as const;
    expect(prepare(RELEASED, ENVIRONMENT, { repository }).folder).toBe(FOLDER);
  });

  it('applies a new pipeline', () => {
    const { written } = preparePipeline(RELEASED);
    expect(parse(written.get('kustomization.yaml') ?? '').resources).toEqual([
      'secrets.yaml',
      'configmap.yaml',
      'team-access.yaml',
      'pipelines',
    ]);
    expect(
      parse(written.get('pipelines/kustomization.yaml') ?? '').resources,
    ).toEqual(['vouchers/pipeline.yaml']);
  });
});

it.each([
  ['its own change', 'team-a', '0123abcd', ''],
  ["another team's pipeline", 'team-b', '0123abcd', FOLDER],
  ['a new one in another stage', 'team-a', 'new', FOLDER],
])(
  'chooses the folder beside a pipeline at the old path, for %s',
  (_, namespace, basis, folder) => {
    expect(
      preparePipeline(
        { 'pipelines/vouchers/pipeline.yaml': anObject(namespace) },
        { basis },
      ).folder,
    ).toBe(folder);
  },
);

it("leaves a company's kustomization.yml and filled Secrets alone", () => {
  const { written } = prepare(
    {
      ...RELEASED,
      [`${FOLDER}/company/kustomization.yml`]: '',
      [`${FOLDER}/secrets.yaml`]: `${aSecret('s3')}data: { key: ENC }\n`,
    },
    ENVIRONMENT,
  );
  expect([...written.keys()].sort()).toEqual([
    'configmap.yaml',
    'kustomization.yaml',
    'pipelines/kustomization.yaml',
  ]);
});

it.each([
  [
    "another team's name",
    { 'configmap.yaml': anObject('team-a', 'b') },
    {},
    'belongs to a',
  ],
  [
    'a control character',
    { 'configmap.yaml': `${anObject('team-a')}a: "\u0092"` },
    {},
    '\\u0092',
  ],
  [
    "the name of the environment's pipeline",
    {},
    { pipeline: 'included' },
    'part of its environment',
  ],
])('refuses %s', (_, rendered, more, message) => {
  const stored = {
    ...RELEASED,
    [`${FOLDER}/workflowtemplate.yaml`]: 'metadata: { name: included }',
  };
  expect(() => prepare(stored, { ...ENVIRONMENT, ...rendered }, more)).toThrow(
    message,
  );
});

it('takes no line endings for an edit', () => {
  const { written } = prepare({}, ENVIRONMENT);
  const stored = Object.fromEntries(
    [...written].map(([path, text]) => [
      `${FOLDER}/${path}`,
      text.replaceAll('\n', '\r\n'),
    ]),
  );
  expect(prepare(stored, ENVIRONMENT).written.size).toBe(0);
});

it("doesn't replace a kustomization that it can't read", () => {
  expect(() =>
    preparePipeline({
      ...RELEASED,
      [`${FOLDER}/pipelines/kustomization.yaml`]: '<<<<<<< HEAD\nresources: [',
    }),
  ).toThrow('pipelines/kustomization.yaml, line');
});

it("doesn't add an environment to the repository unattended", () => {
  expect(() => prepare({}, ENVIRONMENT, { unattended: true })).toThrow(
    `has no file ${FOLDER}/configmap.yaml`,
  );
});

const toRepository = (
  stored: Record<string, string>,
  { written }: ReturnType<typeof prepare>,
) => ({
  ...stored,
  ...Object.fromEntries(
    [...written].map(([path, text]) => [`${FOLDER}/${path}`, text]),
  ),
});

it("names the requester and a new owner, and keeps the user's text as text", () => {
  const { description } = prepare(
    toRepository({}, prepare({}, ENVIRONMENT)),
    {
      ...ENVIRONMENT,
      'configmap.yaml': `${anObject(
        'team-a',
        'b',
      )}    agent-workloads.io/description: "@all \` <b>\\n/merge #1"\n`,
    },
    { basis: '00000000', requester: 'user:default/rita' },
  );
  expect(description).toMatch(/^`user:default\/rita` asks to change/);
  expect(description).toContain('**This changes the owner** from `a` to `b`');
  expect(description).toContain('Description: ``@all ` <b> /merge #1``');
});

it('keeps a service with a volume until its data may be deleted', () => {
  const server = 'services/s3/s3.yaml';
  const stored = toRepository(
    {},
    prepare(
      {},
      {
        ...ENVIRONMENT,
        'kustomization.yaml': `${ENVIRONMENT['kustomization.yaml']}  - ${server}\n`,
        [server]:
          'kind: StatefulSet\nmetadata: { name: s3 }\nspec: { volumeClaimTemplates: [metadata: { name: data }] }\n',
      },
    ),
  );
  const no = prepare(stored, ENVIRONMENT);
  const later = toRepository(stored, no);
  expect(no).toMatchObject({ unneeded: [], kept: [server] });
  expect(later[`${FOLDER}/kustomization.yaml`]).toContain(server);

  const yes = prepare(later, ENVIRONMENT, { removeData: true });
  expect(yes.unneeded).toEqual([server]);
  expect(yes.description).toMatch(/Removes `StatefulSet s3`.*`data-s3-0`/s);
  // On GitLab, the file stays.
  expect(prepare(toRepository(later, yes), ENVIRONMENT).kept).toEqual([]);
});

it.each([
  ['was edited by hand', 'new', 'patched: true\n'],
  ["has a change that isn't in the cluster yet", '0123ffff', ''],
])('leaves a file alone unattended that %s', (cause, basis, edit) => {
  const path = `${FOLDER}/configmap.yaml`;
  const changed = { 'configmap.yaml': `${anObject('team-a')}data: {}\n` };
  const stored = toRepository(
    {},
    prepare({}, { ...ENVIRONMENT, ...changed }, { basis }),
  );
  expect(() =>
    prepare({ ...stored, [path]: stored[path] + edit }, ENVIRONMENT, {
      basis: '0123abcd',
      unattended: true,
    }),
  ).toThrow(`configmap.yaml ${cause}`);
});

it.each([
  ['a last separator', 'resources:\n  - a.yaml\n---\n'],
  ['bare carriage returns', '# Ours\rresources:\r  - a.yaml\r'],
  ['an alias', 'x: &list [a.yaml]\nresources: *list\n'],
])('adds to a kustomization with %s', (_, text) => {
  const path = 'pipelines/kustomization.yaml';
  const { written } = preparePipeline({
    ...RELEASED,
    [`${FOLDER}/${path}`]: text,
  });
  expect(parse(written.get(path) ?? '').resources).toEqual([
    'a.yaml',
    'vouchers/pipeline.yaml',
  ]);
});

describe('the repository', () => {
  const config = mockServices.rootConfig({
    data: {
      integrations: {
        gitlab: [
          { host: 'git.example', baseUrl: 'https://git.example/gitlab' },
        ],
      },
    },
  });

  it.each([
    [
      'github.com?owner=acme&repo=gitops',
      'https://github.com/acme/gitops',
      'github.com?owner=acme&repo=gitops',
    ],
    [
      'https://git.example/gitlab/a/b/c.git',
      'https://git.example/gitlab/a/b/c',
      'git.example?owner=a%2Fb&repo=c',
    ],
  ])('can be %s', (given, url, repoUrl) => {
    expect(resolveRepository(config, 'prod', given)).toMatchObject({
      url,
      repoUrl,
    });
  });

  it.each([
    ['', 'The platform names none'],
    ['other.example?owner=a&repo=b', "isn't a GitHub or GitLab host"],
    ['git@github.com:acme/gitops.git', 'SSH address'],
    ['github.com?owner=..&repo=b', "isn't the path of a repository"],
  ])("can't be %j", (given, message) => {
    expect(() => resolveRepository(config, 'prod', given)).toThrow(message);
  });
});
