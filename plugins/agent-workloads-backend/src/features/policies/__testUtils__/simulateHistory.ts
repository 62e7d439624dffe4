/** A gate in the format of `npm run bench -- rules FILE`. */
export interface HistoryGate {
  pipeline?: string;
  at: string;
  by: string;
  fromList?: boolean;
  outcome: 'approved' | 'rejected';
  actions: Array<{
    title: string;
    kind?: string;
    use?: string;
    destructive?: boolean;
    parameters?: Record<string, unknown>;
    /** True if the person would not let it run as it is. */
    objected?: boolean;
  }>;
}

export type Random = () => number;
type Action = HistoryGate['actions'][number];

const DAYS = 180;
const START = Date.UTC(2026, 0, 1);
const DAY_MS = 86_400_000;

/** Park and Miller's generator. */
export function createRandom(seed: number): Random {
  let state = seed * 7_919 + 13;
  const next = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  Array.from({ length: 10 }, next);
  return next;
}

/** The first choices are the most frequent ones. */
function pick<T>(random: Random, choices: readonly T[]): T {
  const index = Math.floor((choices.length + 1) ** random()) - 1;
  return choices[index] as T;
}

/** One gate in seven has two or three actions. */
export function pickGateSize(random: Random): number {
  return random() < 6 / 7 ? 1 : 2 + Math.floor(random() * 2);
}

const VERBS = ['Refund', 'Issue a refund of', 'Pay back', 'Reimburse'];
const REASONS = ['late', 'damaged', 'missing', 'wrong size', 'duplicate'];

function proposeRefund(random: Random, limit: number, day: number): Action {
  const normal =
    Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random());
  const amount = Math.ceil(limit * 25 * Math.exp(0.9 * normal)) / 100;
  const order = 10_000 + day * 100 - Math.floor(random() * 1_000);
  const isFee = random() < 0.04;
  return {
    kind: isFee ? 'charge' : 'refund',
    title: `${pick(random, VERBS)} ${amount} EUR for order ${order}`,
    parameters: {
      amount,
      currency: 'EUR',
      order,
      method: random() < 0.8 ? 'card' : 'bank',
      ...(random() < 0.6 && { reason: pick(random, REASONS) }),
      ...(random() < 0.3 && { note: `Ticket ${Math.floor(random() * 1e6)}` }),
      ...(random() < 0.2 && { notify: random() < 0.8 }),
    },
    objected: isFee ? random() < 0.4 : amount > limit * (0.9 + random() / 5),
  };
}

const ROUTINE = [
  'npm test',
  'git status',
  'npm run lint',
  'git diff',
  'npx tsc',
  'npm run build',
  'ls',
  'git log -n 5',
];
const RISKY = ['git push --force', 'rm -rf build', 'git reset --soft HEAD~12'];
const TOOLS = ['cat', 'npx jest', 'grep -n TODO', 'git add', 'head -n 40'];

function proposeCommand(random: Random): Action {
  const roll = random();
  const file = `src/module${Math.floor(random() ** 2 * 300)}.ts`;
  const other =
    roll < 0.6 ? pick(random, RISKY) : `${pick(random, TOOLS)} ${file}`;
  const command = roll < 0.55 ? pick(random, ROUTINE) : other;
  return {
    kind: 'shell',
    title: `${pick(random, ['Run', 'Check with', 'Now try'])} ${command}`,
    parameters: {
      command,
      ...(random() < 0.25 && { timeout: pick(random, [120, 60, 300]) }),
    },
    objected: RISKY.includes(command) && random() < 0.5,
  };
}

/**
 * Half a year of gates. A model words the titles, optional parameters come and go, one person decides most gates and
 * often from the list, and `chance` is the share of actions that people reject for reasons that no rule can see.
 */
export function simulateHistory(
  agent: 'refunds' | 'shell',
  chance: number,
  seed: number,
): HistoryGate[] {
  const random = createRandom(seed);
  const limit = 60 + random() * 140;
  const count = Math.round(DAYS * (3 + random() * 3));
  const days = Array.from({ length: count }, () => random() * DAYS);
  return days
    .sort((a, b) => a - b)
    .map(day => {
      const isStandIn = random() < 0.15;
      const personal = isStandIn ? limit * 0.7 : limit;
      const actions = Array.from({ length: pickGateSize(random) }, () => {
        const action =
          agent === 'shell'
            ? proposeCommand(random)
            : proposeRefund(random, personal, Math.floor(day));
        return { ...action, objected: action.objected || random() < chance };
      });
      const objected = actions.filter(action => action.objected);
      return {
        at: new Date(START + day * DAY_MS).toISOString(),
        by: `user:default/${isStandIn ? 'petra' : 'adam'}`,
        fromList: objected.length === 0 && random() < 0.6,
        outcome: objected.length === actions.length ? 'rejected' : 'approved',
        actions,
      };
    });
}
