import type {
  GateView,
  PortalResult,
  Selection,
  WorkloadDetail,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { buildDossier } from '../../core/domain/gate/dossier';
import { serializeSelection } from '../../core/domain/gate/selection';
import { toApprovalView } from './toApprovalView';

const ADAM = 'user:default/adam';
const NEW = { id: 'new', title: 'New database', use: 'shop:create' };
const OLD = { id: 'old', title: 'Delete the old one', parameters: { db: 'a' } };
const proposal = { actions: [NEW, OLD] };

interface Scene {
  /** Of the action that the backend runs. Null if it has no record. */
  result?: PortalResult['state'] | null;
  selection?: Selection;
  actionVerdicts?: string;
  phase?: WorkloadDetail['phase'];
  /** Reason and message with which the run failed. */
  failure?: [string, string];
  gate?: object;
  stop?: string;
}

/** By default, Adam approved everything and the run has completed. */
function answer({
  result = 'done',
  selection = {},
  failure,
  ...scene
}: Scene = {}) {
  const { phase = failure ? 'Failed' : 'Completed', actionVerdicts } = scene;
  const outcome = { state: 'Approved', by: [ADAM], selection, actionVerdicts };
  const terms = { mode: 'PolicyThenManual', requiredApprovals: 1 };
  const gate = { state: 'Approved', outcome, terms, given: [], ...scene.gate };
  const resolution = { ...outcome, selection: serializeSelection(selection) };
  const action = { ...NEW, input: {}, idempotent: false };
  const work = result ? [{ index: 0, action, state: result, by: ADAM }] : [];
  const [reason, message] = failure ?? [];
  const conditions = failure ? [{ reason, message }] : [];
  return toApprovalView({
    workload: { phase, message, conditions } as WorkloadDetail,
    gate: gate as unknown as GateView,
    dossier: buildDossier(
      { terms, resolution } as WorkloadGate,
      proposal,
      work,
    ),
    proposal,
    portalUrl: '',
    stop: scene.stop,
  });
}

it.each<[string, Scene, boolean]>([
  ['everything is approved and done', {}, true],
  [
    'an edit changed nothing',
    { selection: { edited: { old: { db: 'a' } } } },
    true,
  ],
  [
    'an action is edited',
    { selection: { edited: { old: { db: 'b' } } } },
    false,
  ],
  ['an action is excluded', { selection: { excluded: ['old'] } }, false],
  ['the policy denies an action', { actionVerdicts: 'rd' }, false],
  ['an action is running', { result: 'running', phase: 'Running' }, false],
  ['an action failed', { result: 'failed' }, false],
  ['the run failed later', { failure: ['EvidenceChanged', 'Changed'] }, false],
])('sets mayProceed when %s', (_, scene, mayProceed) => {
  expect(answer(scene).mayProceed).toBe(mayProceed);
});

it('names what was edited and excluded', () => {
  const selection = { excluded: ['new'], edited: { old: { db: 'b' } } };
  expect(answer({ selection, result: null })).toMatchObject({
    excluded: ['new'],
    actions: [{ id: 'old', parameters: { db: 'b' }, isEdited: true }],
  });
});

it.each<[string, Scene]>([
  ['Stopped by rita', { failure: ['Stopped', 'Stopped by rita'] }],
  ['Stopped by rita', { phase: 'Running', stop: 'Stopped by rita' }],
  ['Somebody deleted it', { failure: ['Deleted', 'Somebody deleted it'] }],
  [
    'Stopped with strategy',
    { failure: ['RunFailed', 'Stopped with strategy'] },
  ],
])('gives the caller nothing to do after "%s"', (message, scene) => {
  expect(answer({ ...scene, result: 'running' })).toMatchObject({
    state: 'Failed',
    message: `${message}. “New database” is still running`,
    mayProceed: false,
    isStopped: true,
    isEnded: false,
    actions: [{ id: 'new', result: { state: 'running' } }],
  });
});

it('does not claim that an action without a record never ran', () => {
  const stateOf = (scene: Scene) =>
    answer({ ...scene, result: null }).actions[0]?.result?.state;
  expect(stateOf({})).toBe('perhapsDone');
  expect(stateOf({ failure: ['Stopped', 'Stopped by rita'] })).toBe('notDone');
});

it('passes on the changes of an approver who sent it back', () => {
  const selection = { excluded: ['old'] };
  const outcome = { state: 'Rejected', by: [ADAM], sentBack: true, selection };
  expect(
    answer({ gate: { state: 'Rejected', standing: 'SentBack', outcome } }),
  ).toMatchObject({
    state: 'SentBack',
    changes: selection,
    actions: [],
  });
});

it('says why the policy did not approve', () => {
  const policy = { verdict: 'review', reasons: [{ message: 'No amount' }] };
  const gate = { state: 'Waiting', outcome: undefined, missing: ['1'], policy };
  expect(answer({ gate, phase: 'Suspended', result: null })).toMatchObject({
    state: 'Waiting',
    policyReasons: ['No amount'],
  });
});
