import { anEnvironmentForm, aPipelineForm, ENVIRONMENT } from './dataSet';
import {
  type Bench,
  type Costs,
  measureOnce,
  measureRounds,
  newName,
  untilQuiet,
} from './measure';
import type { Portal, User } from './Portal';
import { aRequest, ask, JOBS, REFUNDS } from './runs';

/** The input of each MCP tool. Rita calls all but the last. */
const TOOLS: Record<string, (bench: Bench) => Promise<object> | object> = {
  'list-environments': () => ({}),
  'get-workload': ({ data: { approved } }) => {
    const { cluster, namespace, name } = approved;
    return { cluster, namespace, name };
  },
  'get-approval': ({ data }) => ({ id: data.largeGate.name }),
  'launch-workload': () => ({
    ...REFUNDS,
    pipeline: 'refunds',
    idempotencyKey: newName('launch'),
  }),
  'request-approval': () => ({
    ...aRequest('Refund', 900),
    mode: undefined,
    idempotencyKey: newName('request'),
  }),
  'withdraw-approval': async ({ portal }) => ({
    id: (await ask(portal, aRequest('Refund', 900))).name,
  }),
  'delete-environment': () => ({ ...ENVIRONMENT, dryRun: true }),
};

interface TemplateCase {
  template: string;
  values: object;
  as?: User;
  /** The template actions that it runs. */
  actions: string[];
  /** Part of the error with which its task is meant to end. */
  endsWith?: RegExp;
}

function listTemplateCases(): Record<string, TemplateCase> {
  const namespace = newName('team-made');
  const { cluster } = ENVIRONMENT;
  return {
    'Create an environment': {
      template: 'pipeline-environment',
      values: anEnvironmentForm(namespace),
      actions: ['environment:values', 'kubernetes:apply', 'environment:test'],
    },
    'Show its manifests': {
      template: 'pipeline-environment',
      values: { ...anEnvironmentForm(`${namespace}-b`), delivery: 'show' },
      actions: ['kubernetes:manifests:show'],
    },
    'Add a pipeline': {
      template: 'new-pipeline',
      values: { ...aPipelineForm('made'), namespace },
      actions: [
        'pipeline:values',
        'argo:workflow-template:apply',
        'pipeline:record',
      ],
    },
    'Remove an environment': {
      template: 'remove-environment',
      values: { cluster, namespace, confirmation: namespace },
      actions: ['environment:delete'],
    },
    'Create an Argo namespace': {
      template: 'argo-namespace',
      values: {
        cluster,
        namespace: newName('jobs'),
        title: 'Made',
        owner: 'group:default/platform',
        delivery: 'apply',
      },
      actions: ['argo-namespace:apply'],
    },
    'Show an Argo namespace': {
      template: 'argo-namespace',
      values: {
        cluster,
        namespace: newName('jobs-shown'),
        title: 'Shown',
        owner: 'group:default/platform',
        delivery: 'show',
      },
      actions: ['argo-namespace:prepare'],
    },
    'Launch a run and wait': {
      template: 'launch-workload',
      values: {
        ...JOBS,
        pipeline: 'sales-report',
        objective: 'Report',
        wait: true,
      },
      actions: ['launch', 'wait'],
    },
    'Ask for approval': {
      template: 'approval-one-person',
      values: { name: 'shop', size: 'small' },
      as: 'rita',
      actions: ['approval'],
      endsWith: /wait/i,
    },
  };
}

/** Why a tool or a template action isn't driven. */
const EXCUSED: Record<string, string> = {
  'add-rule':
    'Only the backend may call it, after the approval of a rule. takeOffer makes the same write',
  'pull-request:prepare':
    'It needs a Git host, whose responses take most of its time',
};

async function callMcp<T>(
  portal: Portal,
  as: User,
  method: string,
  params: object,
): Promise<T> {
  const body = { jsonrpc: '2.0', id: 1, method, params };
  const text = await portal.send('/mcp-actions/v1', { as, body });
  const { result } = JSON.parse(text.slice(text.indexOf('{')));
  if (!result || result.isError) throw new Error(text);
  return result;
}

/** Measures each of our MCP tools. */
export async function measureTools(bench: Bench, costs: Costs): Promise<void> {
  const { portal } = bench;
  const { tools } = await callMcp<{ tools: Array<{ name: string }> }>(
    portal,
    'petra',
    'tools/list',
    {},
  );
  for (const { name } of tools) {
    const [, tool] = /^agent-workloads\W(.*)/.exec(name) ?? [];
    if (!tool || tool in EXCUSED || !bench.isSelected(`MCP: ${tool}`)) continue;
    const as = tool === 'delete-environment' ? 'petra' : 'rita';
    const cost = await measureRounds(3, async () => {
      const input = await TOOLS[tool]?.(bench);
      if (!input) throw new Error('Add it to tools.ts');
      await untilQuiet(bench.backend);
      return measureOnce(bench, () =>
        callMcp(portal, as, 'tools/call', { name, arguments: input }),
      );
    });
    costs.set(`MCP: ${tool}`, cost);
  }
}

/** Measures one task of each case. Each of our template actions must run in one, or be excused. */
export async function measureTemplates(
  bench: Bench,
  costs: Costs,
): Promise<void> {
  const { portal } = bench;
  const cases = listTemplateCases();
  for (const [title, { template, values, as, endsWith }] of Object.entries(
    cases,
  )) {
    const name = `Template: ${title}`;
    if (!bench.isSelected(name)) continue;
    await untilQuiet(bench.backend);
    const run = async () => {
      const error = await portal.runTemplate(template, values, as);
      if (error && !endsWith?.test(error)) throw new Error(error);
    };
    costs.set(name, await measureRounds(1, () => measureOnce(bench, run)));
  }
  const known = [
    ...Object.values(cases).flatMap(({ actions }) => actions),
    ...Object.keys(EXCUSED),
  ];
  const installed: Array<{ id: string }> = JSON.parse(
    await portal.send('/scaffolder/v2/actions'),
  );
  for (const { id } of installed)
    if (
      /^(agent-workload|argo|kubernetes):/.test(id) &&
      !known.includes(id.replace('agent-workload:', ''))
    )
      costs.set(id, new Error('Add it to tools.ts, or excuse it'));
}
