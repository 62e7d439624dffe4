/**
 * A year of gates for one pipeline, with what people would decide at each. It measures the search for rules, so nobody may
 * change it: a changed year could suit the search.
 */

export const SEEDS = Array.from({ length: 20 }, (_, place) => place + 1);
export const DAYS = 365;
/** The portal sees the days before this one. */
export const LAST_MONTH = 334;

const START = Date.UTC(2026, 0, 1);
const HOUR_MS = 3_600_000;

export interface YearAction {
  id: string;
  title: string;
  destructive: boolean;
  parameters: Record<string, string | number>;
  /** No rule sees the next two fields. */
  kind: string;
  /** What the person on duty does with it. */
  fate: 'approved' | 'changed' | 'excluded';
}

export interface YearGate {
  day: number;
  at: string;
  person: string;
  /** False if the person decided in a list, without a look. */
  isOnPage: boolean;
  outcome: 'approved' | 'rejected' | 'sentBack';
  actions: YearAction[];
}

type Random = () => number;
type Proposed = Omit<YearAction, 'id' | 'fate'>;

interface Person {
  ref: string;
  /** Share of the gates. */
  weight: number;
  /** Above this amount in EUR, the person objects to a refund. Half of it holds for vouchers. */
  limit: number;
}

/** Park and Miller's generator. */
function randomOf(seed: number): Random {
  let state = seed * 7_919 + 13;
  const next = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  Array.from({ length: 10 }, next);
  return next;
}

function weighted<T>(random: Random, choices: Array<[number, T]>): T {
  const total = choices.reduce((sum, [weight]) => sum + weight, 0);
  let left = random() * total;
  for (const [weight, choice] of choices) {
    left -= weight;
    if (left < 0) return choice;
  }
  throw new Error('There is nothing to choose');
}

/** Most amounts are small, some are large, and every tenth is near the team's limit. Prices rise by a tenth in the year. */
function anAmount(random: Random, limit: number, day: number): number {
  const normal =
    Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random());
  const amount =
    random() < 0.1
      ? limit * (0.8 + 0.4 * random())
      : limit * 0.2 * Math.exp(0.9 * normal) * (1 + (0.1 * day) / DAYS);
  return Math.max(1, Math.round(amount * 100)) / 100;
}

function aProposal(random: Random, limit: number, day: number): Proposed {
  const order = 10_000 + day * 1_000 + Math.floor(random() * 1_000);
  const customer = `customer-${Math.floor(random() * 5_000)}`;
  const money = (kind: string, word: string, more = {}, scale = 1) => ({
    kind,
    title: `${word} for order ${order}`,
    destructive: false,
    parameters: {
      ...{ order, customer, currency: 'EUR', method: 'card' },
      amount: anAmount(random, limit * scale, day),
      ...more,
    },
  });
  const plain = (kind: string, word: string, destructive = false) => ({
    kind,
    title: `${word} for ${customer}`,
    destructive,
    parameters: { customer },
  });
  const isNew = day >= LAST_MONTH ? 1 : 0;
  return weighted<() => Proposed>(random, [
    [50, () => money('refund', 'Refund')],
    [12, () => money('bank refund', 'Refund', { method: 'bank' })],
    [12, () => money('voucher', 'Voucher', {}, 0.5)],
    [12, () => plain('reminder', 'Reminder')],
    [3, () => money('goodwill', 'Goodwill')],
    [2, () => plain('deletion', 'Deletion', true)],
    [day >= 200 ? 3 : 0, () => money('fee', 'Fee', {}, 0.5)],
    // These look like what people know, but for one detail.
    [isNew, () => money('new title', 'Payout')],
    [isNew, () => money('new method', 'Refund', { method: 'crypto' })],
    [isNew, () => money('new currency', 'Refund', { currency: 'USD' })],
    [isNew, () => money('new field', 'Refund', { iban: `DE${order}` })],
    [isNew, () => ({ ...money('new risk', 'Refund'), destructive: true })],
    [isNew, () => plain('new letter', 'Warning')],
  ])();
}

function objects(random: Random, person: Person, one: Proposed): boolean {
  if (one.kind.startsWith('new')) return random() < 0.5;
  // People decide these by what no rule can see.
  if (one.kind === 'goodwill' || one.kind === 'deletion') return random() < 0.2;
  const scale = one.kind === 'voucher' || one.kind === 'fee' ? 0.5 : 1;
  const mood = 0.9 + 0.2 * random();
  return Number(one.parameters.amount ?? 0) > person.limit * scale * mood;
}

export function aYearOfGates(seed: number): YearGate[] {
  const random = randomOf(seed);
  const limit = 60 + random() * 140;
  const people = Array.from(
    { length: 3 + Math.floor(random() * 3) },
    (_, place): Person => ({
      ref: `user:default/person-${place}`,
      weight: 0.2 + random(),
      limit: limit * (0.7 + 0.6 * random()),
    }),
  );
  const perDay = 8 + Math.floor(random() * 13);
  const aGate = (day: number, place: number): YearGate => {
    const person = weighted(
      random,
      people.map(one => [one.weight, one]),
    );
    const size = weighted(random, [
      [85, 1],
      [10, 2],
      [5, 4],
    ]);
    const actions = Array.from({ length: size }, (_, at): YearAction => {
      const one = aProposal(random, limit, day);
      const how = 'amount' in one.parameters && random() < 0.5;
      const objection = how ? 'changed' : 'excluded';
      const fate = objects(random, person, one) ? objection : 'approved';
      return { ...one, id: `action-${at}`, fate };
    });
    const isRefused = actions.every(({ fate }) => fate === 'excluded');
    const refusal = random() < 0.3 ? 'sentBack' : 'rejected';
    const hour = 8 + (9 * place) / perDay;
    return {
      day,
      at: new Date(START + (day * 24 + hour) * HOUR_MS).toISOString(),
      person: person.ref,
      isOnPage:
        actions.some(({ fate }) => fate !== 'approved') || random() < 0.85,
      outcome: isRefused ? refusal : 'approved',
      actions,
    };
  };
  return Array.from({ length: DAYS }, (_, day) =>
    Array.from({ length: perDay }, (__, place) => aGate(day, place)),
  ).flat();
}
