import { createHash } from 'node:crypto';
import { REFUND_SCHEMA } from './backstage';
import type { Vote } from './events';
import type { People } from './People';
import { MAX_AMOUNT, type Policy } from './policies';
import { aRefund, GATE, PROPOSE, type Story } from './stories';

const RUN = 'run';
const ACTIONS = ['refund', 'bonus'];

type Selection = Pick<Vote, 'edited' | 'excluded'>;
type Choose = <T>(first: T, ...others: T[]) => T;

interface Step {
  name: string;
  act(people: People): Promise<unknown>;
}

/** What happens around an approval. The seed adds how the approvers come to it. */
interface Plot extends Pick<Story, 'unclearAction'> {
  /** The client of a request runs the actions itself. */
  isRequest?: boolean;
  /** Saved before the launch. */
  policy?: Policy;
  selection: Selection;
  afterApproval: Step[];
  /** Without a fault. Default: the run completes with the selected actions. */
  ending?: string;
}

const step = (name: string, act: Step['act']): Step => ({ name, act });
const wait = (seconds: number) => step('wait', people => people.wait(seconds));
const save = (policy: Policy) =>
  step(`save ${policy}`, people => people.savePolicy(policy));
const vote = (fields: Omit<Vote, 'run' | 'gate'>) =>
  step(`${fields.decision} as ${fields.by}`, people =>
    people.vote({ run: RUN, gate: GATE.name, ...fields }),
  );
const underStop = (pipeline: string, ...steps: Step[]) =>
  step(
    `stop the pipeline ${pipeline}, ${describe(steps)}, release`,
    async people => {
      const release = await people.stop(pipeline);
      await perform(people, steps);
      await release();
    },
  );
const finish = step('finish', people => people.finish(RUN));
const read = step('read the answer', people => people.readAnswer(RUN));
const withdraw = step('withdraw the request', people =>
  people.withdrawRequest(RUN),
);
const revoke = (which: 'selected' | 'notReceived') =>
  step(`revoke ${which}`, people => people.revoke([RUN], which));

const EDIT: Selection = { edited: { refund: 5 } };
const EXCLUDE: Selection = { excluded: ['bonus'] };

/** A stop holds the approval of a request. After the release, its client reads it. */
const held = (choose: Choose, during: Step, after: Step[] = []): Plot => ({
  isRequest: true,
  selection: choose({}, EDIT),
  afterApproval: [finish, underStop('approvals', during, read), read, ...after],
});

/** The policy allows the proposal, but not what the approvers make of it. */
const overreach = (policy: Policy, selection: Selection): Plot => ({
  policy,
  selection,
  afterApproval: [wait(2), step('Stop', people => people.stopRun(RUN))],
  ending: 'Stopped',
});

/** The action runner polls once a second, so right after the approval, the actions are queued and haven't started. */
const PLOTS: Array<(choose: Choose) => Plot> = [
  () => ({ selection: EDIT, afterApproval: [underStop('change', wait(2))] }),
  choose => ({
    selection: choose({}, EDIT, EXCLUDE),
    afterApproval: [wait(0.1), step('Stop', people => people.stopRun(RUN))],
    ending: 'Stopped',
  }),
  choose => ({
    selection: choose({}, EDIT, EXCLUDE),
    afterApproval: [wait(0.1), underStop('agent', wait(2))],
    ending: 'Stopped',
  }),
  choose => ({
    selection: choose({}, EDIT),
    unclearAction: 'refund',
    afterApproval: [
      step('wait for the pause', people => people.untilPaused(RUN)),
      save(choose('no-bonus', 'failing')),
      step('Continue', people => people.continue(RUN)),
      wait(1),
      save('review'),
      step('Continue', people => people.continue(RUN)),
    ],
  }),
  choose => ({
    policy: 'no-bonus',
    selection: choose({}, EDIT),
    afterApproval: [],
    ending: 'Completed refund',
  }),
  () => overreach('small-amounts', { edited: { refund: MAX_AMOUNT + 1 } }),
  () => overreach('bonus-needs-refund', { excluded: ['refund'] }),
  choose => held(choose, save('no-bonus'), [save('review')]),
  choose => held(choose, save('failing'), [save('review')]),
  choose => held(choose, revoke('notReceived')),
  choose => held(choose, withdraw),
  () => ({
    isRequest: true,
    selection: EXCLUDE,
    afterApproval: [
      finish,
      read,
      underStop('approvals', revoke('selected')),
      read,
    ],
  }),
];

/** Consecutive seeds take the plots in turn, so these have each plot once. */
export const DEFAULT_SEEDS = PLOTS.map((_, index) => index);

/** The same seed gives the same story. */
export function generateStory(seed: number): Story {
  const choose = createChooser(seed);
  const plot = PLOTS[seed % PLOTS.length]?.(choose);
  if (!plot) throw new Error(`A seed is a whole number, not ${seed}`);
  const { isRequest, policy, selection } = plot;
  const isSentBack = !isRequest && choose(false, false, true);
  const isWithdrawn = choose(false, false, true);
  const requiredApprovals = isWithdrawn ? 2 : 1;
  const actions = ACTIONS.map(id => aRefund(RUN, id));
  const steps = [
    step(isRequest ? 'ask' : 'launch', people =>
      isRequest
        ? people.ask(
            RUN,
            actions.map(action => ({
              ...action,
              use: undefined,
              schema: REFUND_SCHEMA,
            })),
            { requiredApprovals },
          )
        : people.launch(RUN, { requiredApprovals }),
    ),
    step('back up', async people => {
      await people.untilOpen(RUN);
      people.backUp();
    }),
    ...listVotes(selection, { isSentBack, isWithdrawn }).flatMap(
      (fields, index) => [
        wait(index === 0 ? 0 : 1),
        vote({ ...fields, comment: `Vote ${index + 1}` }),
      ],
    ),
    ...plot.afterApproval,
    finish,
  ];
  if (policy) steps.unshift(save(policy));
  const executed = isRequest
    ? []
    : ACTIONS.filter(id => !selection.excluded?.includes(id));
  const completed = ['Completed', ...executed].join(' ');
  return {
    name: `people-${seed}`,
    script: `${describe(steps)}. The selection is ${JSON.stringify(selection)}`,
    pipeline: isRequest ? 'approvals' : 'agent',
    tasks: [PROPOSE, GATE],
    propose: () => actions,
    approvals: requiredApprovals,
    unclearAction: plot.unclearAction,
    play: people => perform(people, steps),
    expected: { [RUN]: plot.ending ?? completed },
    ifStoppedTooLate:
      plot.ending === 'Stopped' && !policy ? completed : undefined,
  };
}

function listVotes(
  selection: Selection,
  { isSentBack, isWithdrawn }: Record<'isSentBack' | 'isWithdrawn', boolean>,
): Array<Omit<Vote, 'run' | 'gate'>> {
  const attempt = isSentBack ? 2 : 1;
  const approve = (by: string) => ({
    attempt,
    by,
    decision: 'approve',
    ...selection,
  });
  const votes = [];
  if (isSentBack) votes.push({ attempt: 1, by: 'linus', decision: 'sendBack' });
  if (isWithdrawn)
    votes.push(
      approve('grace'),
      { attempt, by: 'grace', decision: 'withdraw' },
      approve('linus'),
    );
  return [...votes, approve('grace')];
}

function createChooser(seed: number): Choose {
  let draws = 0;
  return (...options) => {
    draws += 1;
    const hash = createHash('sha256').update(`${seed}/${draws}`).digest();
    return options[hash.readUInt32BE() % options.length] ?? options[0];
  };
}

function describe(steps: Step[]): string {
  return steps.map(({ name }) => name).join(', ');
}

async function perform(people: People, steps: Step[]): Promise<void> {
  for (const { act } of steps) await act(people);
}
