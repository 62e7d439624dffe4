import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mockServices } from '@backstage/backend-test-utils';
import { NotFoundError } from '@backstage/errors';
import { ScmIntegrations } from '@backstage/integration';
import { createFetchTemplateAction } from '@backstage/plugin-scaffolder-backend';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import type { JsonObject, JsonValue } from '@backstage/types';
import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Ajv from 'ajv';
import { createTemplateRenderer } from 'nunjitsu';
import { parse, stringify } from 'yaml';
// The backend's own checks, to test the template against them.
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { lintTemplate } from '../../agent-workloads-backend/src/core/domain/pipeline/lint';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { buildEnvironmentForm } from '../../agent-workloads-backend/src/features/provisioning/environments/buildEnvironmentForm';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import {
  checkAllowlist,
  checkManifestSafety,
} from '../../agent-workloads-backend/src/features/provisioning/apply/manifestRestrictions';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { readManifests } from '../../agent-workloads-backend/src/features/provisioning/apply/readManifests';
import { createEnvironmentValuesAction } from './actions';
import { readSharedServices } from './environment/sharedServices';
import { readWorkspace } from './manifests';

const ROOT = join(__dirname, '../../..');
const TEMPLATE = join(ROOT, 'templates/pipeline-environment');
const template = parse(readFileSync(join(TEMPLATE, 'template.yaml'), 'utf8'));
const removal = parse(
  readFileSync(
    join(ROOT, 'templates/remove-environment/template.yaml'),
    'utf8',
  ),
);

const folder = mkdtempSync(join(tmpdir(), 'environment-template-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Like the portal's config for the embedded cluster. */
const shared = readSharedServices(
  mockServices.rootConfig({
    data: {
      agentWorkloads: {
        provisioning: {
          sharedServices: [
            {
              cluster: 'embedded',
              values: {
                agentImage: 'agent-workloads/agent-steps:dev',
                s3Endpoint: 'http://127.0.0.1:21002',
                postgresDsn: 'postgresql://127.0.0.1:21003/agent_checkpoints',
                browserlessUrl: 'http://127.0.0.1:21004',
                litellmUrl: 'http://127.0.0.1:21005',
                allowedHosts: '127.0.0.1:21006',
                secrets: { s3: 'config:embedded-s3' },
              },
            },
          ],
        },
      },
    },
  }),
);

/** What the form sends if people fill in only the required fields. */
const ANSWERS: JsonObject = {
  title: 'Market: "research" #1',
  owner: 'group:default/market-research',
  approvers: 'group:default/approvers',
  cluster: 'embedded',
  namespace: 'team-market',
  cpu: '16',
  memory: '24Gi',
  pods: 40,
  storage: '20Gi',
  s3: 'shared',
  postgres: 'shared',
  browserless: 'shared',
  litellm: 'shared',
  opa: 'portal',
  delivery: 'apply',
};
const INSTALLED: JsonObject = {
  ...ANSWERS,
  description: 'Everything of its own',
  system: 'system:default/competitor-intelligence',
  s3: 'versitygw',
  s3Size: '8Gi',
  postgres: 'install',
  postgresSize: '4Gi',
  browserless: 'install',
  litellm: 'install',
  upstreamModel: 'openai/gpt-vision',
  upstreamSecret: 'config:models',
  opa: 'install',
  delivery: 'repository',
  repoUrl: 'github.com?owner=a&repo=b',
};
const BROUGHT: JsonObject = {
  ...ANSWERS,
  bucket: 'mine',
  s3: 'bring',
  s3Endpoint: 'https://s3.example',
  s3Region: 'eu-central-1',
  s3Secret: 'config:market-s3',
  s3TemporaryKeys: true,
  s3OwnAuthority: true,
  s3Namespaces: ['data'],
  postgres: 'bring',
  postgresDsn: 'postgresql://db.data.svc:5432/x',
  postgresSecret: 'existing',
  browserless: 'bring',
  browserlessUrl: 'wss://browser.example',
  browserlessSecret: 'existing',
  litellm: 'bring',
  litellmUrl: 'https://models.example',
  modelName: 'my-model',
  litellmSecret: 'config:market-models',
};
const { approvers: _a, postgres: _p, browserless: _b, ...COMMON } = ANSWERS;
const CHANGE: JsonObject = {
  ...COMMON,
  pipeline: 'change-component',
  gitProvider: 'gitea',
  commitAuthorEmail: `group_109_bot_${'0f'.repeat(16)}@noreply.gitlab.com`,
  allowedRepositories: 'http://gitea.git:3000/acme,https://git.example/shop',
  gitReadSecret: 'existing',
  gitWriteSecret: 'config:git-write',
  gitNamespaces: ['git'],
  changeImage: 'registry.example/change-steps:1',
  litellm: 'none',
};
const WITHOUT_PIPELINE: JsonObject = {
  ...COMMON,
  pipeline: 'none',
  postgres: 'none',
  browserless: 'none',
  litellm: 'none',
};
const CHANGE_WITH_AGENT: JsonObject = {
  ...CHANGE,
  codingAgentImage: 'registry.example/coder:1',
  codingAgentCommand:
    'set -e\ncoder --template "{{x}}" "$(cat $PROMPT_FILE)"\n',
  litellm: 'bring',
  litellmUrl: 'https://models.example',
  modelName: 'coder',
  proxyUrl: 'http://proxy.corp:3128',
};

const renderer = createTemplateRenderer({ allowRegexExecution: true });

/** Resolves a step's input like the scaffolder. */
function inputOf(id: string, context: JsonObject): JsonObject {
  const resolve = (value: JsonValue): JsonValue | undefined => {
    if (typeof value === 'string')
      return renderer.renderValue(value, context as never, {
        coercion: 'json',
      }) as JsonValue | undefined;
    if (Array.isArray(value))
      return value.map(one => resolve(one) as JsonValue);
    if (typeof value === 'object' && value !== null)
      return Object.fromEntries(
        Object.entries(value).map(([key, one]) => [
          key,
          resolve(one as JsonValue),
        ]),
      );
    return value;
  };
  const step = template.spec.steps.find((one: JsonObject) => one.id === id);
  return JSON.parse(JSON.stringify(resolve(step.input)));
}

/** What `valuesOf` finds in the cluster. */
let present: { form: TemplateForm } | undefined;
afterEach(() => {
  present = undefined;
});
const portal = {
  auth: mockServices.auth(),
  api: {
    async getEnvironment() {
      if (!present) throw new NotFoundError('no environment');
      return present;
    },
    previewEnvironmentNetwork: async () => ({
      values: { networkRules: 'strict' },
      warnings: [],
    }),
  } as never,
};

async function valuesOf(parameters: JsonObject): Promise<JsonObject> {
  const outputs: JsonObject = {};
  await createEnvironmentValuesAction({ ...portal, shared }).handler({
    ...createMockActionContext({
      input: inputOf('values', { parameters }) as never,
    }),
    output: (name: string, value: unknown) => {
      outputs[name] = value as JsonValue;
    },
  } as never);
  return outputs.values as JsonObject;
}

/** Runs the first steps of the template with the scaffolder's own action. */
async function rendered(name: string, parameters: JsonObject) {
  const values = await valuesOf(parameters);
  const workspacePath = join(folder, name);
  mkdirSync(workspacePath);
  const action = createFetchTemplateAction({
    reader: mockServices.urlReader.mock(),
    integrations: ScmIntegrations.fromConfig(mockServices.rootConfig()),
  });
  await action.handler({
    ...createMockActionContext({
      input: inputOf('render', {
        parameters,
        steps: { values: { output: { values } } },
      }) as never,
    }),
    workspacePath,
    createTemporaryDirectory: async () => mkdtempSync(join(folder, 'tmp-')),
    templateInfo: {
      entityRef: 'template:default/pipeline-environment',
      baseUrl: pathToFileURL(join(TEMPLATE, 'template.yaml')).href,
    },
  });
  return { values, folder: join(workspacePath, 'environment'), workspacePath };
}

function filesOf(dir: string): Record<string, string> {
  return Object.fromEntries(
    readdirSync(dir, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => {
        const path = join(entry.parentPath, entry.name);
        return [path.slice(dir.length + 1), readFileSync(path, 'utf8')];
      }),
  );
}

describe('templates/pipeline-environment', () => {
  it.each([
    ['nothing but what must be', ANSWERS],
    ['everything installed', INSTALLED],
    ['everything brought', BROUGHT],
    ['changes', CHANGE],
  ])('takes answers of its form: %s', (_, answers) => {
    const ajv = new Ajv({ strict: false });
    for (const page of template.spec.parameters) {
      const valid = ajv.validate({ type: 'object', ...page }, answers);
      expect({ page: page.title, valid, errors: ajv.errors }).toEqual({
        page: page.title,
        valid: true,
        errors: null,
      });
    }
  });

  it.each([
    ['shared', ANSWERS],
    ['installed', INSTALLED],
    ['brought', BROUGHT],
  ])(
    'makes the folder that scripts/render-environment.js makes: %s services @exhaustive',
    async (name, answers) => {
      const made = await rendered(name, answers);
      const file = join(folder, `${name}.yaml`);
      writeFileSync(file, stringify(made.values));
      const other = join(folder, `${name}-by-script`);
      execFileSync(process.execPath, [
        join(ROOT, 'scripts/render-environment.js'),
        file,
        other,
      ]);
      expect(filesOf(made.folder)).toEqual(filesOf(other));
    },
    60_000,
  );

  it.each(['25165824Ki', '24000000k', '24576Mi', '0.5T', '25769803776'])(
    'takes %s of memory, as c36184e4 did',
    async memory => {
      const ajv = new Ajv({ strict: false });
      const answers = { ...ANSWERS, memory };
      for (const page of template.spec.parameters)
        expect(ajv.validate({ type: 'object', ...page }, answers)).toBe(true);
      expect(await valuesOf(answers)).toMatchObject({ quota: { memory } });
    },
  );

  it('has only the services that were chosen', async () => {
    const services = async (name: string, answers: JsonObject) =>
      Object.keys(filesOf((await rendered(name, answers)).folder))
        .filter(path => path.startsWith('services/'))
        .map(path => path.split('/')[1]);
    expect(await services('no-service', ANSWERS)).toEqual([]);
    expect(
      [...new Set(await services('all-services', INSTALLED))].sort(),
    ).toEqual(['browserless', 'litellm', 'opa', 'postgres', 'versitygw']);
    const before = { ...INSTALLED, s3: 'install' };
    expect(await services('before', before)).toContain('minio');
  });

  it("uses the platform's services, and asks for their keys from the portal's config", async () => {
    const values = await valuesOf(ANSWERS);
    expect(values).toMatchObject({
      bucket: 'team-market-artifacts',
      s3Endpoint: 'http://127.0.0.1:21002',
      allowedHosts: '127.0.0.1:21006',
      external: false,
      secrets: { s3: 'config:embedded-s3', postgres: 'existing' },
    });
  });

  it('lets nothing of the platform into services that are brought', async () => {
    const values = await valuesOf(BROUGHT);
    expect(values).toMatchObject({
      bucket: 'mine',
      s3Endpoint: 'https://s3.example',
      s3Region: 'eu-central-1',
      postgresDsn: 'postgresql://db.data.svc:5432/x',
      modelName: 'my-model',
      serviceNamespaces: ['data'],
      secrets: {
        s3: 'config:market-s3',
        litellm: 'config:market-models',
        browserless: 'existing',
      },
    });
  });

  it.each([
    ['shared', ANSWERS],
    ['installed', INSTALLED],
    ['brought', BROUGHT],
    ['change', CHANGE_WITH_AGENT],
  ])(
    'hands over manifests within the bounds of the portal: %s services',
    async (name, answers) => {
      const { workspacePath } = await rendered(`${name}-bounds`, answers);
      const found = await readWorkspace(workspacePath, ['environment']);
      const { manifests, problems } = readManifests(
        found.manifests.map(({ object }) => object),
        found.namespace,
      );
      const limits = { namespaces: ['team-*'], kinds: [] };
      expect([
        ...problems,
        ...manifests.flatMap(({ manifest, path }) => [
          ...checkAllowlist(manifest, path, limits),
          ...checkManifestSafety(manifest, path),
        ]),
      ]).toEqual([]);
      expect(manifests[0]?.manifest).toMatchObject({
        kind: 'Namespace',
        metadata: { name: 'team-market' },
      });
      expect(manifests.length).toBeGreaterThan(15);
    },
  );

  it('hands over a pipeline that the portal finds nothing wrong with', async () => {
    const { folder: made } = await rendered('lint', INSTALLED);
    const problems = lintTemplate(
      parse(readFileSync(join(made, 'workflowtemplate.yaml'), 'utf8')),
    );
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it('gives each step of a change only its own credential', async () => {
    const files = filesOf((await rendered('change', CHANGE_WITH_AGENT)).folder);
    const read = (name: string) => parse(files[name] ?? '');
    const pipeline = read('workflowtemplate.yaml');
    const secrets = pipeline.spec.templates.map((step: JsonObject) => [
      step.name,
      [
        ...new Set(
          JSON.stringify(step).match(/(?<=secretKeyRef":\{"name":")[^"]+/g),
        ),
      ],
    ]);
    expect(Object.fromEntries(secrets)).toEqual({
      main: [],
      inspect: ['agent-workloads-git-write'],
      checkout: ['agent-workloads-git-read'],
      change: ['agent-workloads-litellm'],
      propose: [],
      review: [],
      'pull-request': ['agent-workloads-git-write'],
    });
    expect(read('configmap.yaml').metadata.annotations).toMatchObject({
      'agent-workloads.io/restrict-pipelines': 'true',
      'agent-workloads.io/secrets-before-gate':
        'agent-workloads-git-read,agent-workloads-litellm,agent-workloads-git-write,agent-workloads-git-signing',
    });
    expect(read('proxy.yaml').data.NO_PROXY).toMatch(/,gitea\.git\b/);
    expect(Object.values(files).join()).not.toMatch(/postgres|browserless/i);
  });

  it("keeps an App's key from the checkout's container, and every key from the sandbox", async () => {
    const values = {
      ...CHANGE_WITH_AGENT,
      gitProvider: 'github',
      commitAuthorEmail:
        '123456789+agent-workloads[bot]@users.noreply.github.com',
      githubAppId: '7',
      signCommits: true,
    };
    const files = filesOf((await rendered('app', values)).folder);
    const pipeline = parse(files['workflowtemplate.yaml'] ?? '');
    const [checkout, change] = ['checkout', 'change'].map(name =>
      pipeline.spec.templates.find((step: JsonObject) => step.name === name),
    );
    expect(JSON.stringify(checkout.container)).not.toContain('secretKeyRef');
    expect(checkout.podSpecPatch).toContain('key: private-key');
    expect(change.podSpecPatch).not.toMatch(/secretKeyRef|\/agent\/out/);
    const findings = lintTemplate(pipeline, { safeSecrets: [] });
    expect(
      findings.filter(({ rule }) => rule !== 'secret-before-gate'),
    ).toEqual([]);
    expect(findings.map(({ path }) => path).join()).toContain('podSpecPatch');
  });

  it('asks for what a choice needs right below that choice, in words of its own', () => {
    const [page] = template.spec.parameters;
    const choices: Array<[string, { oneOf: JsonObject[] }]> =
      page.allOf.flatMap((part: { dependencies?: object }) =>
        Object.entries(part.dependencies ?? {}),
      );
    const fields: Array<[string, { title: string }]> = [
      ...Object.entries<{ title: string }>(page.properties).filter(
        ([name]) => name !== 'draft',
      ),
      ...choices
        .flatMap(([, { oneOf }]) => oneOf)
        .flatMap(({ properties }) =>
          Object.entries(properties as Record<string, { title: string }>),
        )
        .filter(([, { title }]) => title),
    ];
    // Several pipelines ask for the same service.
    const names = [...new Set(fields.map(([name]) => name))];
    expect([...page['ui:order']].sort()).toEqual(['*', ...names].sort());
    const titles = [
      ...new Set(
        fields
          .filter(
            ([, field]) =>
              !('ui:widget' in field && field['ui:widget'] === 'hidden'),
          )
          .map(([, field]) => field),
      ),
    ].map(({ title }) => title);
    expect(titles).toEqual([...new Set(titles)]);
    for (const [choice, { oneOf }] of choices) {
      // These affect several parts of the page.
      if (['pipeline', 'basis', 'networkRules'].includes(choice)) continue;
      const asked = oneOf.flatMap(({ properties }) =>
        Object.keys(properties as JsonObject).filter(key => key !== choice),
      );
      const own = [...new Set(asked)];
      const at = page['ui:order'].indexOf(choice) + 1;
      expect(page['ui:order'].slice(at, at + own.length).sort()).toEqual(
        own.sort(),
      );
    }
  });

  it('has no text that YAML cuts at a comma', () => {
    expect(JSON.stringify(template.spec.parameters)).not.toMatch(/":null/);
  });

  it('says nothing in angle brackets, which forms take for HTML and leave out', () => {
    expect(JSON.stringify(template.spec.parameters)).not.toMatch(
      /"description":"[^"]*</,
    );
  });

  it('leads to just the workloads of the new environment', () => {
    const link = template.spec.output.links.find(
      ({ title }: JsonObject) => title === 'View runs',
    );
    expect(
      renderer.renderValue(link.url, {
        parameters: { cluster: 'main', namespace: 'team-x' },
      } as never),
    ).toBe('/agent-workloads?cluster=main&namespace=team-x');
  });

  it('uses only what people are asked, and only what the actions take', () => {
    const asked = new Set(
      JSON.stringify(template.spec.parameters).match(/"(\w+)":\{/g),
    );
    for (const [, name] of JSON.stringify(template.spec.steps).matchAll(
      /parameters\.(\w+)/g,
    ))
      expect(asked).toContain(`"${name}":{`);
    expect(template.spec.steps.map((one: JsonObject) => one.action)).toEqual([
      'agent-workload:environment:values',
      'fetch:template',
      'kubernetes:apply',
      'kubernetes:manifests:show',
      'publish:github',
      'publish:gitlab',
      'catalog:register',
      'agent-workload:pull-request:prepare',
      'publish:github:pull-request',
      'publish:gitlab:merge-request',
      'agent-workload:environment:test',
    ]);
  });
});

describe('an environment that exists', () => {
  const SHARED = shared.get('embedded') ?? {};
  const LAUNCHERS = ['*', 'group:default/sales', 'plugin:catalog'];

  /** Applies answers to an empty cluster, and reads what exists then. */
  async function formOf(name: string, answers: JsonObject) {
    const { workspacePath, values } = await rendered(name, answers);
    const { manifests } = await readWorkspace(workspacePath, ['environment']);
    const objects = manifests.map(({ object }) => object) as never;
    const place = { cluster: 'embedded', namespace: 'team-market' };
    return { form: buildEnvironmentForm(place, objects, SHARED), values };
  }

  it.each([
    ['shared', ANSWERS],
    ['change', CHANGE],
    ['coding agent', CHANGE_WITH_AGENT],
    ['no', WITHOUT_PIPELINE],
    [
      'optional',
      {
        ...WITHOUT_PIPELINE,
        postgres: 'install',
        browserless: 'shared',
        litellm: 'bring',
        litellmUrl: 'https://models.example',
        modelName: 'my-model',
      },
    ],
    ['limited', { ...ANSWERS, runUsd: 0.5, runTokens: 1000, monthUsd: 100 }],
    ['token-reading', { ...CHANGE, readSecrets: ['tracker', 'wiki'] }],
    ['shared by teams', { ...CHANGE, launchers: LAUNCHERS }],
    ['limited change', { ...CHANGE, monthUsd: 100 }],
    ['installed', { ...INSTALLED, bucket: 'mine', delivery: 'apply' }],
    [
      'brought',
      {
        ...BROUGHT,
        allowedHosts: 'crm.example:443',
        proxyUrl: 'http://proxy.corp:3128',
        noProxy: '.corp',
        serviceCidrs: ['10.1.0.0/16'],
      },
    ],
  ])(
    'opens the form with the answers that made it, and stays as it is: %s services',
    async (name, answers) => {
      const { form, values } = await formOf(`${name}-present`, answers);
      const { delivery, repoUrl, ...expected } = answers as JsonObject;
      expect(form.answers).toMatchObject(expected);
      present = { form };
      const again = { ...form.answers, delivery: 'apply', basis: form.basis };
      expect(await valuesOf(again as JsonObject)).toEqual(values);
    },
  );

  it.each([
    ['change-component', CHANGE, ANSWERS],
    ['visual-analysis-template', ANSWERS, CHANGE],
  ])('keeps its pipeline %s', async (name, before, after) => {
    present = await formOf(`keeps-${name}`, before);
    await expect(
      valuesOf({ ...after, basis: present.form.basis }),
    ).rejects.toThrow(`was set up for the pipeline ${name}`);
  });

  it('stays without a pipeline, and drops the services that it no longer wants', async () => {
    present = await formOf('own-agent', { ...BROUGHT, pipeline: 'none' });
    const { answers, basis } = present.form;
    await expect(valuesOf({ ...ANSWERS, basis })).rejects.toThrow(
      'was set up without a pipeline',
    );
    const { workspacePath } = await rendered('own-agent-changed', {
      ...answers,
      ...WITHOUT_PIPELINE,
      basis,
    } as JsonObject);
    const { manifests } = await readWorkspace(workspacePath, ['environment']);
    const text = JSON.stringify(manifests.map(({ object }) => object));
    expect(text).toContain('prepare-bucket');
    expect(text).not.toMatch(
      /io\/pipeline"|postgres_dsn|browserless_url|models\.example|"name":"[^"]*(postgres|browser|litellm|model)/,
    );
  });

  it("doesn't take the ranges of a team's own NetworkPolicy for its own", () => {
    const aPolicy = (cidr: string, labels: object) => ({
      kind: 'NetworkPolicy',
      metadata: { name: cidr, labels },
      spec: { egress: [{ to: [{ ipBlock: { cidr } }] }] },
    });
    const objects = [
      aPolicy('10.1.0.0/16', {
        'app.kubernetes.io/part-of': 'agent-workloads',
      }),
      aPolicy('10.2.0.0/16', {}),
    ] as never;
    const place = { cluster: 'embedded', namespace: 'team-market' };
    expect(buildEnvironmentForm(place, objects, SHARED).answers).toMatchObject({
      networkRules: 'legacy',
      serviceCidrs: ['10.1.0.0/16'],
    });
  });

  it('forgets the answers to a choice that people took back', async () => {
    const { form } = await formOf('taken-back', BROUGHT);
    const fresh = await valuesOf({ ...ANSWERS, bucket: 'mine' });
    present = { form };
    const answers = { ...form.answers, ...ANSWERS, basis: form.basis };
    expect(await valuesOf(answers as JsonObject)).toEqual(fresh);
  });

  it('keeps MinIO, also with a copy of the template that names no server', async () => {
    const answers = { ...ANSWERS, s3: 'install' };
    const { form } = await formOf('minio', answers);
    present = { form };
    const parameters = { ...form.answers, basis: form.basis } as JsonObject;
    const input = inputOf('values', { parameters });
    const values = { ...(input.values as JsonObject), s3Server: '' };
    const output = jest.fn();
    const platform = { ...SHARED, s3Server: 'versitygw' };
    await createEnvironmentValuesAction({
      ...portal,
      shared: new Map([['embedded', platform]]),
    }).handler({
      ...createMockActionContext({ input: { ...input, values } as never }),
      output,
    } as never);
    expect(output).toHaveBeenCalledWith(
      'values',
      expect.objectContaining({
        s3Server: 'minio',
        s3Endpoint: 'http://minio.team-market.svc:9000',
      }),
    );
  });

  it('keeps the launchers until the form or a client clears them', async () => {
    const launchers = LAUNCHERS;
    const { form } = await formOf('launchers', { ...ANSWERS, launchers });
    present = { form };
    expect(form.answers.launchers).toEqual(launchers);
    expect(await valuesOf(ANSWERS)).toMatchObject({ launchers });
    for (const basis of ['', form.basis])
      expect(
        await valuesOf({ ...ANSWERS, basis, launchers: [] }),
      ).toMatchObject({ launchers: [] });
    await expect(
      valuesOf({ ...ANSWERS, launchers: ['user:default/ann,*'] }),
    ).rejects.toThrow('launchers: must be a list');
  });

  it('keeps what the form does not show', async () => {
    const { form } = await formOf('beside', ANSWERS);
    const beside = {
      approvers: ['group:default/approvers', 'user:default/ann'],
      apiServerCidrs: ['10.1.0.0/16'],
      storageClass: 'fast',
      external: true,
    };
    present = { form: { ...form, values: beside } };
    expect(
      await valuesOf({ ...ANSWERS, basis: form.basis, cpu: '20' }),
    ).toEqual(
      expect.objectContaining({
        ...beside,
        quota: expect.objectContaining({ cpu: '20' }),
      }),
    );
  });

  describe('with Secrets for reading', () => {
    async function change(secretsBeforeGate: string, readSecrets?: string[]) {
      const secretUses = [
        { secret: 'bank', template: 'refunds', beforeGate: false },
        { secret: 'tracker', template: 'refunds', beforeGate: true },
      ];
      const form = { answers: {}, values: { secretsBeforeGate }, secretUses };
      present = { form } as never;
      const answers = { ...ANSWERS, basis: '0123abcd', readSecrets };
      return (await valuesOf(answers)).secretsBeforeGate;
    }

    it.each<[string, string[] | undefined, string]>([
      ['agent-workloads-x, wiki', ['tracker'], 'agent-workloads-x,tracker'],
      ['bank, wiki', ['bank', 'wiki'], 'bank, wiki'],
      ['wiki', undefined, 'wiki'],
      ['wiki', [], ','],
    ])('changes %j with %j to %j', async (before, names, expected) => {
      expect(await change(before, names)).toBe(expected);
    });

    it.each([
      [['tracker', 'bank'], 'refunds keeps the Secret bank behind its gate'],
      [[], 'refunds still uses the Secret tracker'],
      [['tracker', 'agent-workloads-litellm-upstream'], 'are reserved'],
      [['tracker', 'a,bank'], 'must be names'],
    ])('refuses %j', async (names, message) => {
      await expect(change('tracker', names)).rejects.toThrow(message);
    });
  });

  it('gives manifests for a pull request if the portal has no account to read with', async () => {
    present = { checks: [{ unchecked: true, reason: 'no account' }] } as never;
    expect(await valuesOf({ ...ANSWERS, basis: 'unreadable' })).toMatchObject({
      bucket: 'team-market-artifacts',
    });
  });

  it('keeps where the keys of an installed service come from', async () => {
    const { form } = await formOf('keys', ANSWERS);
    const values = { secrets: { postgres: 'config:db' } };
    present = { form: { ...form, values } };
    const answers = { ...ANSWERS, postgres: 'install', basis: form.basis };
    expect(await valuesOf(answers)).toMatchObject({
      secrets: { postgres: 'config:db', s3: 'config:embedded-s3' },
    });
  });

  it('lets programs, which see no form, change limits, but not the place or the owner', async () => {
    present = await formOf('moved', ANSWERS);
    expect(await valuesOf({ ...ANSWERS, cpu: '20' })).toMatchObject({
      quota: { cpu: '20' },
    });
    const owner = 'group:default/others';
    await expect(
      valuesOf({ ...ANSWERS, owner, bucket: 'another' }),
    ).rejects.toThrow(
      /owner from group:default\/market-research to group:default\/others and bucket from team-market-artifacts to another/,
    );
  });
});

describe('templates/remove-environment', () => {
  it('passes on what people typed, and says which data was lost', () => {
    const [remove] = removal.spec.steps;
    const parameters = { namespace: 'a', confirmation: 'b' };
    const render = (value: string, output = {}) =>
      renderer.renderValue(value, {
        parameters,
        steps: { remove: { output } },
      });
    expect(render(remove.input.confirmation)).toBe('b');
    const [{ content }] = removal.spec.output.text;
    expect(render(content, { dataLoss: 'All is deleted.' })).toContain(
      'All is deleted.',
    );
    expect(render(content)).toContain('were deleted with it.');
  });
});
