import type { WorkflowTemplate } from '../../core/domain/argo/types';
import type { Run } from '../../core/domain/run/Run';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { aGate } from '../../testUtils/aGate';
import { aFailedJob, FAILED_AT } from './__testUtils__/aFailedJob';
import { planReset } from './planReset';
import { planSuspension } from './planSuspension';

function plan({ inRun = false, inRecord = false, next = 'verify' }) {
  const { workflow, nodes } = aFailedJob({
    deploy: { phase: 'Failed' },
    verify: { depends: 'deploy', template: next },
  });
  const template = {
    metadata: { name: 'job', generation: 2 },
    spec: workflow.status?.storedWorkflowTemplateSpec,
  } as WorkflowTemplate;
  const run = { name: 'run', nodes, graph: [], gates: inRun ? [{}] : [] };
  const facts = {
    run: run as unknown as Run,
    record: { attempt: 1, status: inRecord ? { gates: [aGate()] } : {} },
    template,
    lookup: () => template,
    connection: aConnectedNamespace(),
    now: new Date(FAILED_AT),
  };
  const reset = planReset(workflow, facts);
  if (typeof reset === 'string') throw new Error(reset);
  return { suspension: planSuspension(workflow, reset, facts) };
}

it.each([
  [{}, false],
  [{ inRun: true }, true],
  [{ inRecord: true }, true],
])('asks again after a gate that is %j: %s', (gate, hasGate) => {
  expect(plan(gate)).toMatchObject({ suspension: { hasGate } });
});

it('seals the steps that follow, and whether it knows them all', () => {
  expect(plan({})).toHaveProperty('suspension.retry', {
    keptSteps: 0,
    steps: expect.arrayContaining(['verify']),
  });
  expect(plan({ next: '{{item}}' })).toHaveProperty(
    'suspension.retry.isIncomplete',
    true,
  );
});
