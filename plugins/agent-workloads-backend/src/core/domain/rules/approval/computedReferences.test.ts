import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import type { ArgoNode, WorkflowTemplate } from '../../argo/types';
import type { ApprovalRule } from '../../pipeline/connected/Connection';
import { readGateSite } from '../../run/GateSite';
import { planStartedWorkflow } from '../../run/start/planStartedWorkflow';
import { matchApprovalRules } from './matchApprovalRules';
import { matchStartRules } from './matchStartRules';
import {
  previewApprovalRules,
  previewStartRules,
} from './previewApprovalRules';

const JOB = '{{workflow.parameters.job}}';
const RULE: ApprovalRule = {
  name: 'restore',
  match: { template: ['restore'], parameters: {} },
  approvers: ['group:default/dba'],
  requiredApprovals: 1,
};
const connection = aConnectedNamespace({
  approvalRules: [RULE, { ...RULE, beforeStart: true }],
});

const ref = (name: string, template = 'main') => ({
  templateRef: { name, template },
});
const steps = (...tasks: object[]) => ({
  steps: tasks.map((task, index) => [{ name: `step-${index}`, ...task }]),
});
const toTemplate = (name: string, spec: object) =>
  ({ kind: 'WorkflowTemplate', metadata: { name }, spec }) as WorkflowTemplate;

const WORK = { name: 'work', container: {} };
const GATE = { template: 'gate' };
const HIDDEN = { name: 'hidden', ...steps(ref('restore')) };
const LIBRARY = toTemplate('library', {
  templates: [WORK, HIDDEN, { name: 'dispatch', ...steps(ref(JOB)) }],
});
const lookup = (name: string) => (name === 'library' ? LIBRARY : undefined);

interface Case {
  /** They follow a gate. */
  tasks?: object[];
  templates?: object[];
  spec?: object;
}

function match({ tasks = [], templates = [], spec }: Case) {
  const template = toTemplate('maintenance', {
    entrypoint: 'main',
    arguments: { parameters: [{ name: 'job', value: 'report' }] },
    templates: [
      { name: 'main', ...steps(GATE, ...tasks) },
      { name: 'gate', suspend: {} },
      WORK,
      ...templates,
    ],
    ...spec,
  });
  const launch = { connection, template, lookup, parameters: {} };
  const nodes = {
    root: { id: 'root', name: 'maintenance', templateName: 'main' } as ArgoNode,
    gate: {
      id: 'gate',
      name: 'maintenance[0].step-0',
      templateName: 'gate',
      boundaryID: 'root',
    } as ArgoNode,
  };
  const site = readGateSite(planStartedWorkflow(launch), nodes, 'gate', {
    trace: { nodes: {}, steps: [], unreadArtifacts: [] },
    lookup,
    connection,
  });
  return {
    atStart: matchStartRules(launch),
    atGate: matchApprovalRules([RULE], site, []),
    startPreview: previewStartRules(connection, template, lookup),
    gatePreview: previewApprovalRules(connection, template, lookup).rules ?? [],
  };
}

it.each(
  Object.entries<Case>({
    'an item': { tasks: [{ ...ref('{{item}}'), withItems: ['restore'] }] },
    'a parameter': { tasks: [ref(JOB)] },
    'a result': { tasks: [ref('{{steps.step-0.outputs.result}}')] },
    'an expression': { tasks: [ref("{{='re' + 'store'}}")] },
    // That template can call any other.
    'a part of another name': { tasks: [ref(`report-${JOB}`)] },
    'an inline group': { tasks: [{ inline: steps(ref(JOB)) }] },
    "a step's hook": {
      tasks: [{ template: 'work', hooks: { exit: ref(JOB) } }],
    },
    "the run's hook": { spec: { hooks: { exit: ref(JOB) } } },
    'the exit handler': {
      templates: [{ name: 'end', ...steps(ref(JOB)) }],
      spec: { onExit: 'end' },
    },
    "the exit handler's name": { templates: [HIDDEN], spec: { onExit: JOB } },
    'a referenced template': { tasks: [ref('library', 'dispatch')] },
    "a referenced template's step": { tasks: [ref('library', JOB)] },
    'a missing template': { tasks: [ref('gone')] },
    'a child Workflow': {
      tasks: [{ template: 'child' }],
      templates: [{ name: 'child', resource: { manifestFrom: {} } }],
    },
    'an own step': { tasks: [{ template: JOB }], templates: [HIDDEN] },
  }),
)('applies a rule in doubt if a call is unknown: %s', (_what, given) => {
  const rules = [{ name: 'restore', uncertain: true }];
  expect(match(given)).toMatchObject({
    atStart: rules,
    atGate: rules,
    startPreview: rules,
    gatePreview: rules,
  });
});

it.each(
  Object.entries<Case>({
    'a literal reference': { tasks: [ref('library', 'work')] },
    'a computed name in an unused step': {
      templates: [{ name: 'unused', ...steps(ref(JOB)) }],
    },
    'a choice among steps that call no other template': {
      tasks: [{ template: JOB }],
    },
  }),
)('applies no rule for %s', (_what, given) => {
  expect(Object.values(match(given)).flat()).toEqual([]);
});

it('leaves a computed name to the gate that releases it', () => {
  expect(match({ tasks: [GATE, ref(JOB)] })).toMatchObject({
    atStart: [{ reason: "a later step's template is chosen at run time" }],
    atGate: [],
  });
});
