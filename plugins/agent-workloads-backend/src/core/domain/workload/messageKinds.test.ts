import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { redactText } from '../run/masking/redactText';
import { plain, quote, type RunMessage } from '../run/masking/RunMessage';
import { buildMessageKinds, readStatusMessage } from './messageKinds';

const toCondition = (
  reason: string,
  message: string,
  type: 'Succeeded' | 'ResultDiffers' = 'Succeeded',
) => ({
  type,
  status: 'False' as const,
  reason,
  message,
  lastTransitionTime: '',
});

/** What a caller without logs sees, and one without values. */
function show(status: AgentWorkloadStatus, text = status.message ?? '') {
  return [true, false].map(values =>
    redactText(readStatusMessage(status, text), { values, logs: !values }, '…'),
  );
}

function store(written: RunMessage): AgentWorkloadStatus {
  const status = { message: written.message };
  return { ...status, messageKinds: buildMessageKinds([written], status) };
}

describe('a status without kinds', () => {
  it.each([
    'Running',
    'The run is about to start',
    'The whole run is suspended in Argo, so no further step starts',
    'Argo has not started the run',
    'No Argo controller has picked up the Workflow. Check that one runs',
    "The namespace shop is connected read-only, so Backstage can't start or end this run",
    'Gate approve waits for 1 approval from group:default/ops',
    'The start gate waits for 1 approval from group:default/ops',
    'The gate was approved by user:default/ada',
    'The gate approve expired',
    'Gate approve can’t be approved, because its evidence changed after it opened',
    'Nobody can approve at the gate approve. The run was stopped',
    'Step pay failed 2 times and is tried again',
    'pay failed',
    'eu / pay (try 2) failed with exit code 3 in container a (tried 2 times)',
    'pay failed with exit code 1. Steps a and b also failed',
    'bye (exit handler) failed. 12 other steps failed without ending the run',
    'The run failed',
    'The run was stopped in Argo',
    "The ClusterWorkflowTemplate pay doesn't exist",
    "The gate approve has failed, and a plain retry doesn't open it again",
    'The run completed. Step mail failed without ending the run',
    'Max duration limit exceeded',
  ])('shows %j by its form', message => {
    const conditions = [toCondition('RunFailed', message)];
    expect(show({ message, conditions })).toEqual([message, message]);
  });

  it.each([
    ['Completed', 'The run completed'],
    ['GateRejected', 'The gate was rejected by user:default/ada'],
    ['GateTimedOut', 'The gate expired. Nobody decided'],
    ['Stopped', 'Terminated by user:default/ada'],
    ['Stopped', 'user:default/ada stopped attempt 1 before it started'],
    [
      'Stopping',
      "spec.shutdown asked to stop the run, and Argo hasn't ended it yet",
    ],
    ['Deleted', 'Somebody deleted the workload during the run'],
    ['WorkflowLost', "The namespace shop isn't connected"],
    ['WorkloadRemoved', 'This record was deleted during the run'],
    [
      'EvidenceChanged',
      'The evidence changed after the approval at the gate a',
    ],
    ['Creating', 'Creating the Workflow'],
    ['Held', 'Queued behind other runs'],
  ])('shows the message of the reason %s: %j', (reason, message) => {
    const status = { message, conditions: [toCondition(reason, message)] };
    expect(show(status)).toEqual([message, message]);
    const later = `${message}. After the decision, undo failed. Step undo`;
    expect(show(status, `${later}: LOG`)).toEqual(Array(2).fill(`${later}: …`));
  });

  it.each([
    'RunFailed',
    'StepBlocked',
    'StepRetried',
    'StepFailed',
    'DecisionUndone',
  ])('hides an unknown form with the reason %s', reason => {
    const message = 'deploy failed: LOG LINE';
    const conditions = [toCondition(reason, message)];
    expect(show({ message, conditions })).toEqual(['…', '…']);
  });
});

describe('a stored kind', () => {
  it('keeps a new ordinary message readable', () => {
    expect(show(store(plain('All is well')))).toEqual(
      Array(2).fill('All is well'),
    );
  });

  it.each([
    ['deploy failed: LOG LINE', '…'],
    ['Step b: LOG LINE', 'Step b: …'],
    ['Running', 'Running'],
  ])("doesn't apply once an older replica has written %j", (message, shown) => {
    for (const before of [plain('Fine'), quote('Step a', 'Value', 'VALUE')])
      expect(show({ ...store(before), message })).toEqual([shown, shown]);
  });

  it("can't be edited to reveal a log in a known form", () => {
    expect(show(store(plain('Step a: LOG')))).toEqual(
      Array(2).fill('Step a: …'),
    );
  });

  it('applies to a message that was cut to fit the status', () => {
    const written = quote('a broke', 'Log', 'x'.repeat(2000));
    const status = { message: `${written.message.slice(0, 1023)}…` };
    const messageKinds = buildMessageKinds([written], status);
    expect(show({ ...status, messageKinds })).toEqual(
      Array(2).fill('a broke: …'),
    );
  });

  it('stays for as long as its condition does', () => {
    const later = quote('undo broke', 'Log', 'LOG');
    const conditions = [
      toCondition('StepFailed', later.message, 'ResultDiffers'),
    ];
    const status = { ...store(later), message: 'Fine', conditions };
    const messageKinds = buildMessageKinds([plain('Fine')], status);
    expect(show({ ...status, messageKinds }, later.message)).toEqual(
      Array(2).fill('undo broke: …'),
    );
    expect(buildMessageKinds([], { ...status, conditions: [] })).toEqual([]);
  });
});
