import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mockServices } from '@backstage/backend-test-utils';
import { ScmIntegrations } from '@backstage/integration';
import { createFetchTemplateAction } from '@backstage/plugin-scaffolder-backend';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import type { JsonObject } from '@backstage/types';
import Ajv from 'ajv';
import * as fc from 'fast-check';
import { parse } from 'yaml';
// The backend's own lint, which also runs when the template applies the result.
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { lintTemplate } from '../../agent-workloads-backend/src/core/domain/pipeline/lint';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { listPipelineContainers } from '../../agent-workloads-backend/src/core/domain/pipeline/listPipelineContainers';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { applyLaunchAnswers } from '../../agent-workloads-backend/src/features/provisioning/pipelines/applyLaunchAnswers';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import {
  buildPipelineForm,
  splitPipelineSpec,
} from '../../agent-workloads-backend/src/features/provisioning/pipelines/buildPipelineForm';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { listStepRequirements } from '../../agent-workloads-backend/src/core/domain/pipeline/lint/listStepRequirements';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { usesModel } from '../../agent-workloads-backend/src/core/domain/pipeline/usesModel';
import { createPipelineValuesAction } from './actions/pipelineValues';
import { addTemplateRecord } from './pipeline/addTemplateRecord';

const TEMPLATE = join(__dirname, '../../../templates/new-pipeline');
const template = parse(readFileSync(join(TEMPLATE, 'template.yaml'), 'utf8'));

const PROPOSE = {
  image: 'ghcr.io/acme/agent:1.0',
  command: 'python3 agent.py propose',
};
const ACT = { command: 'python3 agent.py act' };
const RITA = { fieldManager: 'rita', mayGovern: () => false };
const RECORD = { template: 'template:default/ours', version: '1' };
const ANSWERS = {
  name: 'refunds',
  title: 'Refunds',
  owner: 'group:default/market-research',
  cluster: 'embedded',
  namespace: 'team-a',
  propose: PROPOSE,
  act: ACT,
  mode: 'PolicyThenManual',
  approvers: ['group:default/approvers'],
  requiredApprovals: 1,
  delivery: 'apply',
};
/** Would end a text in YAML, a shell or a template, if somebody forgot to quote it. */
const HOSTILE = `a: 'b' "c" $(id) \`x\`\n# d\n---\n- {e} [f] \\ \u2028 é\t| {% raw %}`;
/** Argo reads no descriptions, so they may have its tags. */
const HOSTILE_DESCRIPTION = `${HOSTILE} {{workflow.name}} \${{ values.name }}`;

const QUESTIONS = [
  { name: 'reason', type: 'text', text: HOSTILE },
  { name: 'team', type: 'text' },
  { name: 'max', type: 'number', number: -0.5 },
  { name: 'least', type: 'number', number: 0 },
  { name: 'region', type: 'choice', choices: "- 'eu': b #\n \\ us" },
  { name: 'dry_run', type: 'yesNo', yes: true },
];

/** What Kubernetes does to a container's arguments, if every variable exists. */
const expandAsKubernetes = (text: string) =>
  text.replace(/\$\$|\$\(([^)]*)\)/g, (_, name) =>
    name === undefined ? '$' : `<${name}>`,
  );

function isAllowed(answers: JsonObject): boolean {
  const ajv = new Ajv({ strict: false });
  return template.spec.parameters.every((page: JsonObject) =>
    ajv.validate({ type: 'object', ...page }, answers),
  );
}

const folder = mkdtempSync(join(tmpdir(), 'new-pipeline-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function readPlatform(shared: JsonObject): Promise<JsonObject> {
  const { cluster } = ANSWERS;
  const output = jest.fn();
  await createPipelineValuesAction({
    shared: new Map([[cluster, shared]]),
  }).handler({
    ...createMockActionContext({ input: { cluster } }),
    output,
  });
  return output.mock.calls[0][1];
}

const runValuesStep = (input: JsonObject, metadata = template.metadata) =>
  createPipelineValuesAction({ shared: new Map() }).handler({
    ...createMockActionContext({
      input: { cluster: ANSWERS.cluster, ...input },
    }),
    templateInfo: {
      entityRef: `template:default/${metadata.name}`,
      entity: { metadata },
    },
    output: jest.fn(),
  });

/** Renders with the scaffolder's own action and the template's input. */
async function render(changes: JsonObject = {}) {
  const answers: JsonObject = { ...ANSWERS, ...changes };
  expect(isAllowed(answers)).toBe(true);
  const [, { input }] = template.spec.steps;
  const workspacePath = mkdtempSync(join(folder, 'task-'));
  const action = createFetchTemplateAction({
    reader: mockServices.urlReader.mock(),
    integrations: ScmIntegrations.fromConfig(mockServices.rootConfig()),
  });
  const values = Object.fromEntries(
    Object.keys(input.values).map(key => [key, answers[key]]),
  );
  await action.handler({
    ...createMockActionContext({
      input: { ...input, targetPath: '.', values },
    }),
    workspacePath,
    createTemporaryDirectory: async () => mkdtempSync(join(folder, 'tmp-')),
    templateInfo: {
      entityRef: 'template:default/new-pipeline',
      baseUrl: pathToFileURL(join(TEMPLATE, 'template.yaml')).href,
    },
  });
  const rendered = readFileSync(join(workspacePath, 'pipeline.yaml'), 'utf8');
  const text = addTemplateRecord(rendered, 'pipeline.yaml', RECORD);
  const pipeline = parse(text);
  const step = (name: string) =>
    pipeline.spec.templates.find((each: JsonObject) => each.name === name);
  return { rendered, text, pipeline, step };
}

describe('the form of templates/new-pipeline', () => {
  it.each<[string, JsonObject]>([
    ['a gate that nobody may pass', { approvers: [] }],
    ['a command with a tag of Argo', { act: { command: 'echo {{x}}' } }],
    ['no command', { act: {} }],
    ['an image without a version', { propose: { ...PROPOSE, image: 'a' } }],
    ['a Secret that is no name', { act: { ...ACT, secret: 'a, b: c' } }],
    [
      "LiteLLM's master key",
      { act: { ...ACT, secret: 'agent-workloads-litellm-master' } },
    ],
    [
      "Git's token before the gate",
      { propose: { ...PROPOSE, secret: 'agent-workloads-git-write' } },
    ],
    ['a name that would add lines to a file', { name: 'a\nb: c' }],
    ['a namespace that would add lines', { namespace: 'a\nb: c' }],
    ['an approver that is no entity', { approvers: ["group:a/b'"] }],
    [
      'a question that the portal answers itself',
      { parameters: [{ name: 'job_id', type: 'text' }] },
    ],
    [
      'a default that is no number',
      { parameters: [{ name: 'max', type: 'number', number: 'many' }] },
    ],
    [
      'a choice with a tag of Argo',
      {
        parameters: [{ name: 'x', type: 'choice', choices: 'a\n{{b}}' }],
      },
    ],
    [
      'a question without choices',
      { parameters: [{ name: 'x', type: 'choice', choices: ' ,\n' }] },
    ],
  ])('does not allow %s', (_, change) => {
    expect(isAllowed(ANSWERS)).toBe(true);
    expect(isAllowed({ ...ANSWERS, ...change })).toBe(false);
  });

  it('needs no approvers, unless nobody reviews the change', () => {
    const { approvers: _, ...answers } = ANSWERS;
    expect(isAllowed(answers)).toBe(true);
    expect(isAllowed({ ...answers, unattended: true })).toBe(false);
    expect(isAllowed({ ...ANSWERS, unattended: true })).toBe(true);
  });

  it.each([
    [
      ['group:default/risk', 'user:default/ann'],
      ['group:default/risk', 'user:default/ann'],
    ],
    [[], ['group:default/approvers']],
  ])(
    'with defaults.approvers %j, has the default approvers %j',
    async (configured, expected) => {
      const output = jest.fn();
      await createPipelineValuesAction({
        shared: new Map(),
        getDefaultApprovers: () => configured,
      }).handler({
        ...createMockActionContext({ input: { cluster: ANSWERS.cluster } }),
        output,
      });
      expect(output).toHaveBeenCalledWith('defaultApprovers', expected);
    },
  );

  it.each(['small, large', '0,5 %, 1,0 %', ' 1,2,3\r\n'])(
    'refuses the single line of choices %j, in the form and in the task',
    async choices => {
      const parameters = [{ name: 'size', type: 'choice', choices }];
      expect(isAllowed({ ...ANSWERS, parameters })).toBe(false);
      await expect(runValuesStep({ parameters })).rejects.toThrow(
        'The choices of size are a single line with commas. Enter one choice per line',
      );
    },
  );

  it('refuses a copy without a version', async () => {
    await expect(runValuesStep({}, { name: 'ours' })).rejects.toThrow(
      /template:default\/ours has no annotation .* copy the template again/,
    );
  });

  it('asks for every value that it renders with, except for the platform’s rules', () => {
    const asked = template.spec.parameters.flatMap(
      ({ properties }: JsonObject) => Object.keys(properties ?? {}),
    );
    const { platform, approvers, ...values } =
      template.spec.steps[1].input.values;
    expect(approvers).toBe(
      '${{ parameters.approvers or steps.values.output.defaultApprovers }}',
    );
    expect(platform).toBe('${{ steps.values.output.platform }}');
    for (const key of Object.keys(values)) {
      expect(asked).toContain(key);
      expect(values[key]).toBe(`\${{ parameters.${key} }}`);
    }
  });
});

describe('what templates/new-pipeline makes', () => {
  it.each<[string, JsonObject]>([
    ['only what is required', {}],
    ['hostile texts', { title: HOSTILE, description: HOSTILE_DESCRIPTION }],
    [
      'hostile commands',
      { propose: { ...PROPOSE, command: HOSTILE }, act: { command: HOSTILE } },
    ],
    [
      'access for both steps',
      {
        propose: { ...PROPOSE, model: true, internet: true, secret: 'tracker' },
        act: { ...ACT, image: 'pay:2', secret: 'bank', internet: true },
      },
    ],
    ['people who always decide', { mode: 'Manual', requiredApprovals: 2 }],
    ['questions of each type', { parameters: QUESTIONS }],
  ])('passes the lint with %s', async (_, changes) => {
    const { pipeline } = await render(changes);
    const safeSecrets = ['agent-workloads-litellm', 'tracker'];
    expect(lintTemplate(pipeline, { safeSecrets })).toEqual([]);
  });

  it('gives a text that can be left empty an empty default', async () => {
    const parameters = [{ name: 'suffix', type: 'text', optional: true }];
    const { pipeline } = await render({ parameters });
    expect(pipeline.spec.arguments.parameters).toEqual([
      { name: 'suffix', value: '' },
    ]);
    const { answers } = buildPipelineForm('embedded', pipeline, RITA);
    expect(answers.parameters).toEqual(parameters);
  });

  it('keeps Python from holding back its log', async () => {
    const { pipeline } = await render();
    expect(pipeline.spec.templateDefaults.container.env).toContainEqual({
      name: 'PYTHONUNBUFFERED',
      value: '1',
    });
  });

  it('gets a warning if one Secret both reads and acts', async () => {
    const { pipeline } = await render({
      propose: { ...PROPOSE, secret: 'bank' },
      act: { ...ACT, secret: 'bank' },
    });
    expect(lintTemplate(pipeline, { safeSecrets: ['bank'] })).toMatchObject([
      { severity: 'warning', rule: 'read-secret-after-gate' },
    ]);
  });

  it('is short enough to read', async () => {
    const { text, rendered } = await render();
    expect(rendered.split('\n').length).toBeLessThanOrEqual(70);
    expect(text).not.toMatch(/^\s*$\n/m);
  });

  it('keeps every text as it was typed', async () => {
    const { pipeline, step } = await render({
      title: HOSTILE,
      description: HOSTILE_DESCRIPTION,
      propose: { ...PROPOSE, command: HOSTILE },
      parameters: QUESTIONS,
    });
    expect(pipeline.metadata.annotations).toMatchObject({
      'agent-workloads.io/title': HOSTILE,
      'agent-workloads.io/description': HOSTILE_DESCRIPTION,
    });
    expect(expandAsKubernetes(step('propose').container.args[2])).toBe(HOSTILE);
    expect(pipeline.spec.arguments.parameters).toEqual([
      { name: 'reason', value: HOSTILE },
      { name: 'team' },
      { name: 'max', value: '-0.5' },
      { name: 'least', value: '0' },
      { name: 'region', enum: ["- 'eu': b #", '\\ us'], value: "- 'eu': b #" },
      { name: 'dry_run', enum: ['true', 'false'], value: 'true' },
    ]);
  });

  it.each([
    ['0,5 %\n1,0 %, net \r\n\n2,5 %\n', ['0,5 %', '1,0 %, net', '2,5 %']],
    [' small\n', ['small']],
  ])('takes one choice from each line of %j', async (choices, expected) => {
    const parameters = [{ name: 'size', type: 'choice', choices }];
    expect(isAllowed({ ...ANSWERS, parameters })).toBe(true);
    await runValuesStep({ parameters });
    const { pipeline } = await render({ parameters });
    expect(pipeline.spec.arguments.parameters).toEqual([
      { name: 'size', enum: expected, value: expected[0] },
    ]);
  });

  it('gives the Secret only to the step after the gate, and the model only to the one before it', async () => {
    const { step } = await render({
      propose: { ...PROPOSE, model: true },
      act: { ...ACT, secret: 'bank' },
    });
    const { act, propose } = { act: step('act'), propose: step('propose') };
    expect(act.container).toEqual({
      image: PROPOSE.image,
      args: ['sh', '-c', ACT.command],
      envFrom: [
        { configMapRef: { name: 'agent-workloads-proxy', optional: true } },
        { secretRef: { name: 'agent-workloads-proxy', optional: true } },
        { secretRef: { name: 'bank' } },
      ],
    });
    expect(act.metadata).toBeUndefined();
    expect(act.retryStrategy).toEqual({ limit: '0' });
    expect(propose.container.envFrom).toBeUndefined();
    expect(propose.metadata.labels).toEqual({
      'agent-workloads.io/reaches-model': 'true',
    });
    expect(
      propose.container.env.map(({ name }: { name: string }) => name),
    ).toEqual(['OPENAI_BASE_URL', 'OPENAI_API_KEY']);
  });

  it("completes the model's URL like the included steps", async () => {
    const { step } = await render({
      propose: { ...PROPOSE, command: 'printenv OPENAI_BASE_URL', model: true },
    });
    const { command, args, env } = step('propose').container;
    expect(env[0].value).toBe('{{workflow.parameters.litellm_url}}');
    const run = (path: string) =>
      execFileSync(command[0], [...command.slice(1), ...args], {
        env: {
          PATH: process.env.PATH,
          OPENAI_BASE_URL: `https://v1.example${path}`,
        },
        encoding: 'utf8',
      }).trim();
    for (const [path, expected] of Object.entries({
      '': '/v1',
      '/openai': '/openai/v1',
      '/v1/': '/v1',
      '/api/paas/v4': '/api/paas/v4',
      '/v1beta/openai': '/v1beta/openai',
      '/llm/chat/completions': '/llm',
      '/openai/v1?api-version=preview': '/openai/v1?api-version=preview',
    }))
      expect(run(path)).toBe(`https://v1.example${expected}`);
  });

  it('keeps the gate to the terms that were asked for', async () => {
    const { pipeline } = await render({ mode: 'Manual', requiredApprovals: 2 });
    const { annotations } = pipeline.metadata;
    // With the same defaults, no launch asks for less than the floor.
    for (const name of ['approval-floor', 'approval-defaults'])
      expect(JSON.parse(annotations[`agent-workloads.io/${name}`])).toEqual({
        mode: 'Manual',
        approvers: ANSWERS.approvers,
        requiredApprovals: 2,
      });
  });
});

describe('a pipeline that the template made', () => {
  const BOOLEANS = { model: false, internet: false };
  const { delivery: _delivery, ...PLAIN } = ANSWERS;
  const WHOLE = {
    ...PLAIN,
    propose: { ...PROPOSE, ...BOOLEANS },
    act: { ...ACT, internet: false },
    parameters: [],
  };
  const everything = fc.record(
    {
      title: fc.constantFrom('Refunds', HOSTILE),
      description: fc.constantFrom('Pays back', HOSTILE_DESCRIPTION),
      runUsd: fc.constant(0.5),
      runTokens: fc.constant(1000),
      monthUsd: fc.constant(100),
      propose: fc.record({
        image: fc.constantFrom('a:1', 'b:2'),
        command: fc.constantFrom('ls', HOSTILE),
        secret: fc.constantFrom(undefined, 'tracker', '2024'),
        model: fc.boolean(),
        internet: fc.boolean(),
      }),
      act: fc.record(
        {
          image: fc.constant('c:3'),
          command: fc.constantFrom('ls', HOSTILE),
          secret: fc.constant('bank'),
          internet: fc.boolean(),
        },
        { requiredKeys: ['command', 'internet'] },
      ),
      parameters: fc.shuffledSubarray([
        ...QUESTIONS.filter(({ type }) => type !== 'choice'),
        { name: 'size', type: 'choice', choices: '0,5 %\n1,0 %, net' },
        { name: 'sure', type: 'yesNo', yes: false },
      ]),
      mode: fc.constantFrom('Manual', 'PolicyThenManual'),
      approvers: fc.constant<string[]>(['group:default/a', 'user:default/b']),
      requiredApprovals: fc.integer({ min: 1, max: 10 }),
    },
    { requiredKeys: [] },
  );

  it.each([false, true])(
    'has no part that the portal does not know, with a model: %s',
    async model => {
      const { pipeline } = await render({
        propose: { ...PROPOSE, model },
        monthUsd: 1,
      });
      expect(JSON.stringify(pipeline)).toContain('/agent/out/usage.json');
      expect(splitPipelineSpec(pipeline).others).toEqual([]);
      // Write the digests of changed wrappers into `FORM_WRAPPER_DIGESTS`.
      const { items } = listPipelineContainers(pipeline, () => undefined);
      expect(items.map(({ command }) => command)).toEqual([
        PROPOSE.command,
        ACT.command,
      ]);
    },
  );

  it("without a record, is recognized without the patch for Argo's containers, but not with another one", async () => {
    const pipeline = parse((await render()).rendered);
    const [, , propose, act] = pipeline.spec.templates;
    delete propose.podSpecPatch;
    act.podSpecPatch += 'priority: 1';
    expect(buildPipelineForm('embedded', pipeline, RITA).notInForm).toEqual([
      'the step “act”',
    ]);
  });

  it("tells a company's skeleton from a later edit", async () => {
    const text = (await render()).rendered
      .replace('1800', '900')
      .replace('labels: { ', 'labels: { tier: gold, ');
    const pipeline = parse(addTemplateRecord(text, 'pipeline.yaml', RECORD));
    const read = () => buildPipelineForm('embedded', pipeline, RITA);
    pipeline.spec.templates[2].container.image = 'shown-in-the-form:2';
    expect(read()).toMatchObject({ template: RECORD.template, notInForm: [] });
    pipeline.spec.templateDefaults.activeDeadlineSeconds = 1800;
    expect(read().notInForm).toEqual(['“templateDefaults”']);
  });

  it('reads back as the answers that made it', async () => {
    await fc.assert(
      fc.property(everything, async changes => {
        const answers = { ...WHOLE, ...changes };
        const { pipeline } = await render({ ...answers, delivery: 'apply' });
        const form = buildPipelineForm(answers.cluster, pipeline, RITA);
        expect(form).toMatchObject({ notInForm: [], managers: [] });
        expect(form.answers).toEqual(answers);
        // The form's review predicts these parts without rendering the skeleton.
        const predicted = applyLaunchAnswers(pipeline, answers);
        expect(
          buildPipelineForm(answers.cluster, predicted, RITA).answers,
        ).toEqual(answers);
      }),
      { numRuns: 30 },
    );
  });
});

describe('a command', () => {
  it.each([
    'echo $(HOME) $HOME ${HOME}',
    'echo $$ $$$ $$$$ $$(HOME) $',
    'echo "$(echo $$)" $((1 + 2)) \'$&\' $(',
  ])(
    '%s reaches the shell, the form and the pages as it was typed',
    async command => {
      const { pipeline, step } = await render({ act: { command } });
      expect(expandAsKubernetes(step('act').container.args[2])).toBe(command);
      expect(buildPipelineForm('embedded', pipeline, RITA)).toMatchObject({
        answers: { act: { command } },
        notInForm: [],
      });
      const { items } = listPipelineContainers(pipeline, () => undefined);
      expect(items[1]?.command).toBe(command);
    },
  );

  it.each([
    ['ls', 'echo $(HOME)', true],
    ['ls', 'echo $$(HOME) $$$$', true],
    ['echo $$', 'echo $$$ $(TOKEN)', true],
    ['ls', 'echo $(date +%F)', undefined],
  ])(
    'that was written as %j and is stored as %j does the same after an update',
    async (command, stored, expandVariables) => {
      const { pipeline, step } = await render({ act: { command } });
      step('act').container.args[2] = stored;
      const form = buildPipelineForm('embedded', pipeline, RITA);
      expect(form.notInForm).toEqual([]);
      expect(form.answers.act).toEqual({
        command: stored,
        expandVariables,
        internet: false,
      });
      const updated = await render(form.answers as JsonObject);
      const [, , script] = updated.step('act').container.args;
      expect(expandVariables ? script : expandAsKubernetes(script)).toBe(
        stored,
      );
    },
  );
});

describe('what a pipeline needs', () => {
  it.each([true, false])('includes a model: %s', async model => {
    const { pipeline } = await render({ propose: { ...PROPOSE, model } });
    expect(usesModel(pipeline)).toBe(model);
  });

  it('includes the resources that its steps get by default', async () => {
    const { pipeline } = await render();
    expect(
      listStepRequirements(pipeline, () => undefined)?.find(
        ({ step }) => step === 'act',
      )?.size,
    ).toMatchObject({ 'limits.cpu': 1, 'requests.memory': 256 * 1024 ** 2 });
  });
});

it.each([
  ['kubectl-annotate', 'Update', []],
  ['user:default/rita', 'Apply', ['“agent-workloads.io/run-seconds”']],
])(
  'knows whether an update keeps an annotation that %s has added',
  async (manager, operation, notInForm) => {
    const { pipeline } = await render();
    const added = ['run-seconds', 'description'].map(
      name => `agent-workloads.io/${name}`,
    );
    for (const key of added) pipeline.metadata.annotations[key] = '600';
    const fields = Object.fromEntries(added.map(key => [`f:${key}`, {}]));
    pipeline.metadata.managedFields = [
      { manager: 'user:default/rita', operation: 'Apply' },
      {
        manager,
        operation,
        fieldsV1: { 'f:metadata': { 'f:annotations': fields } },
      },
    ];
    const rita = { ...RITA, fieldManager: 'user:default/rita' };
    expect(buildPipelineForm('embedded', pipeline, rita)).toMatchObject({
      answers: { description: '600' },
      notInForm,
    });
  },
);

describe("the platform's rules", () => {
  const RULES = {
    labels: { 'example.com/cost-center': '0042', on: 'yes' },
    annotations: { note: `a: 'b' # "c" \\ {d}` },
    nodeSelector: { pool: 'batch' },
    tolerations: [{ key: 'batch', value: 'true', effect: 'NoSchedule' }],
    imagePullSecrets: ['config:registry', 'mirror'],
    instanceID: '7',
    omitUserIds: true,
  };
  const renderWith = async (shared: JsonObject) =>
    (await render({ platform: await readPlatform(shared) })).pipeline;

  it('reach every pod', async () => {
    const pipeline = await renderWith(RULES);
    expect(pipeline.metadata.labels).toMatchObject({
      'workflows.argoproj.io/controller-instanceid': '7',
    });
    expect(pipeline.spec).toMatchObject({
      podMetadata: { labels: RULES.labels, annotations: RULES.annotations },
      nodeSelector: RULES.nodeSelector,
      tolerations: RULES.tolerations,
      imagePullSecrets: [{ name: 'registry' }, { name: 'mirror' }],
    });
    expect(JSON.stringify(pipeline)).not.toMatch(/runAsUser|fsGroup/);
    expect(lintTemplate(pipeline, { safeSecrets: [] })).toEqual([]);
  });

  it('add nothing if there are none', async () => {
    expect(await renderWith({})).toEqual((await render()).pipeline);
  });

  it('count as edits only once somebody changes them', async () => {
    const pipeline = await renderWith(RULES);
    const listEdits = () =>
      buildPipelineForm('embedded', pipeline, RITA).notInForm;
    expect(listEdits()).toEqual([]);
    pipeline.spec.nodeSelector.pool = 'gpu';
    expect(listEdits()).toEqual(['“nodeSelector”']);
  });

  it('are no edits once they are withdrawn, nor is what any client adds by hand', async () => {
    const pipeline = await renderWith(RULES);
    Object.assign(pipeline.spec, { imagePullSecrets: [], priority: 1 });
    pipeline.spec.podMetadata.labels.added = 'by-hand';
    const added = {
      'f:priority': {},
      'f:podMetadata': { 'f:labels': { 'f:added': {} } },
    };
    pipeline.metadata.managedFields = [
      { manager: 'user:default/rita', operation: 'Apply' },
      {
        manager: 'headlamp',
        operation: 'Update',
        fieldsV1: { 'f:spec': added },
      },
    ];
    const rita = { ...RITA, fieldManager: 'user:default/rita' };
    expect(buildPipelineForm('embedded', pipeline, rita)).toMatchObject({
      notInForm: [],
      managers: [],
    });
  });

  it("keep the bucket's identity from the agent", async () => {
    const { spec } = await renderWith({
      s3Identity: { credentialsUrl: 'https://sts.example' },
    });
    expect(spec.podMetadata.annotations).toEqual({
      'eks.amazonaws.com/skip-containers': 'main',
    });
  });

  it.each<JsonObject>([
    { labels: { 'agent-workloads.io/reaches-internet': 'true' } },
    { annotations: { run: '{{workflow.name}}' } },
  ])("can't have %j", async shared => {
    await expect(readPlatform(shared)).rejects.toThrow(/can't.*app-config/);
  });
});
