import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readAnswers, type Answers } from './answers';
import {
  isWaiting,
  refOf,
  signInAll,
  type People,
  type Person,
} from '../Person';
import { claimPlace, settingsFor, startProduct } from './product';
import { unpack } from './recording';
import { isEnded } from './stories';

const RECORDINGS = join(__dirname, 'recordings');
const FIRST = '0a21568.tar.br';
const FIRST_ONLY = { excluded: ['T-2', 'T-3', 'T-4', 'T-5'] };
const answers = { voucher: false };
/** What people decide in the stories that only later recordings have. */
const SELECTIONS: Record<string, Selection> = {
  // The step died, so nobody knows whether it paid more than it reported.
  'half-paid': { included: ['T-3', 'T-4', 'T-5'], answers },
  'own-files': { ...FIRST_ONLY, answers },
  unsure: FIRST_ONLY,
};

/** Starts this version of the product on the data of another one, at the time when that one was stopped. */
async function start(file: string) {
  const dataDir = mkdtempSync(
    join(__dirname, '../../.agent-workloads-upgrade-'),
  );
  unpack(join(RECORDINGS, file), dataDir);
  const recorded: { at: string; answers: Answers } = JSON.parse(
    readFileSync(join(dataDir, 'answers.json'), 'utf8'),
  );
  const settings = settingsFor(dataDir);
  const env = {
    ...process.env,
    CLOCK_IS_LATE_MS: String(Date.now() - Date.parse(recorded.at)),
    NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, 'clock.cjs'))}`,
  };
  await claimPlace(settings);
  const product = await startProduct({
    tools: { node: process.execPath, env },
    ...{ settings, example: false, signal: new AbortController().signal },
    onDeath: (failure: Error) => console.error(failure.message),
  });
  const portal = `http://127.0.0.1:${settings.portalPort}`;
  const people = await signInAll(portal);
  const stop = async () => {
    await product.stop();
    rmSync(dataDir, { recursive: true });
  };
  return { people, recorded, stop };
}

/** What the last step says that it paid. */
async function paidIn({ client }: Person, name: string, attempt: number) {
  const workload = refOf(name);
  const { nodes } = await client.getAttempt(workload, attempt);
  const nodeId = nodes.find(node => node.displayName === 'pay')?.id ?? '';
  const log = await client.downloadLog({ workload, attempt, nodeId });
  return (await log.text()).match(/(?<=^Paid ).*/gm);
}

/** Words that the portal finds anew for each answer, and what it writes when it asks the policy again. */
const MADE_ANEW = new Set([
  ...['message', 'missing', 'problems', 'refusals'],
  ...['evaluatedAt', 'inputDigest', 'revision', 'actionReasons'],
]);
/** Reasons for people that older versions did not give. */
const NEW_REASONS = ['earlier-unknown', 'sent-back'];

const lasting = (answer: unknown) =>
  JSON.parse(JSON.stringify(answer ?? null), (key, value) => {
    if (MADE_ANEW.has(key)) return undefined;
    if (key === 'reasons' && Array.isArray(value))
      return value.filter(reason => !NEW_REASONS.includes(reason?.code));
    // Newer versions say more exactly why a run has not ended.
    return value === 'StepRetried' ? 'Running' : value;
  });

/** What an update changes on purpose: its new policy approves no gate that waits, and the example pipeline has three days. */
const updated = (answer: unknown) =>
  JSON.parse(JSON.stringify(answer ?? null), (_, value) => {
    if (value?.state === 'Waiting' && value.policy?.verdict === 'allow') {
      const reasons = [{ code: 'policy-updated' }];
      return {
        ...value,
        policy: { ...value.policy, verdict: 'review', reasons },
      };
    }
    return value?.name === 'visual-analysis-template' && value.gateSeconds
      ? { ...value, gateSeconds: 3 * 24 * 3600 }
      : value;
  });

/** Newer versions also list files that a step's own list leaves out. */
function withMoreFiles(path: string, answer: ReturnType<typeof lasting>) {
  return path.endsWith('/artifacts')
    ? { items: expect.arrayContaining(answer.items) }
    : answer;
}

describe.each(readdirSync(RECORDINGS))('the data of %s', file => {
  let product: Awaited<ReturnType<typeof start>>;
  beforeAll(async () => {
    product = await start(file);
  });
  afterAll(() => product?.stop());

  it('shows all that it showed then', async () => {
    const { people, recorded } = product;
    const now = await readAnswers(people);
    for (const [path, answer] of Object.entries(recorded.answers))
      expect.soft({ [path]: lasting(now[path]) }).toMatchObject({
        [path]: withMoreFiles(path, lasting(updated(answer))),
      });
  });

  it.each<[string, keyof People, Selection | undefined, string[]]>([
    [
      'approved-once',
      'petra',
      undefined,
      [
        '20 EUR and a voucher to Noor for T-1',
        '40 EUR and a voucher to Sam for T-2',
        '12 EUR and a voucher to Lee for T-4',
        '60 EUR and a voucher to Ada for T-5',
      ],
    ],
    [
      'run-again',
      'adam',
      { excluded: ['T-1', 'T-2', 'T-3'] },
      ['12 EUR to Lee for T-4', '60 EUR to Ada for T-5'],
    ],
    [
      'sent-back',
      'adam',
      { excluded: ['T-5'] },
      [
        '20 EUR to Noor for T-1',
        '45.5 EUR to Sam for T-2',
        '12 EUR to Lee for T-4',
      ],
    ],
    [
      'escalated',
      'adam',
      { excluded: ['T-1', 'T-2', 'T-3', 'T-4'] },
      ['60 EUR to Ada for T-5'],
    ],
  ])('%s: %s approves, and only that runs', async (name, who, own, paid) => {
    const person = product.people[who];
    const { gateHistory, attempt } = await person.until(name, isWaiting);
    const given = gateHistory[0]?.decisions[0]?.selection;
    const selection = own ? { ...own, answers: { voucher: false } } : given;
    await person.decide(name, { decision: 'approve', selection });
    const { state, message } = await person.until(name, isEnded);
    expect(state, message).toBe('Completed');
    expect(await paidIn(person, name, attempt)).toEqual(paid);
  });

  if (file !== FIRST) {
    it.each<[string, string[]]>([
      // The first attempt paid T-1 and T-2.
      [
        'half-paid',
        [
          '900 EUR to Kim for T-3',
          '12 EUR to Lee for T-4',
          '60 EUR to Ada for T-5',
        ],
      ],
      ['unsure', ['20 EUR to Noor for T-1']],
      ['own-files', ['20 EUR to Noor for T-1']],
    ])('%s: the gate still waits, and adam approves', async (name, paid) => {
      const { adam } = product.people;
      const { attempt } = await adam.until(name, isWaiting);
      const selection = SELECTIONS[name];
      await adam.decide(name, { decision: 'approve', selection });
      const { state, message } = await adam.until(name, isEnded);
      expect(state, message).toBe('Completed');
      expect(await paidIn(adam, name, attempt)).toEqual(paid);
    });

    it('a template that waited for a person goes on with Retry', async () => {
      const { petra, rita } = product.people;
      const name = await petra.untilAsked('approvals');
      await petra.decide(name, { decision: 'approve' });
      await petra.until(name, isEnded);
      const tasks = await (await rita.ask('/scaffolder/v2/tasks')).json();
      const [{ id }] = tasks.tasks;
      const retried = await rita.ask(`/scaffolder/v2/tasks/${id}/retry`, {});
      expect(retried.status, await retried.text()).toBe(201);
      const statusOf = async () =>
        (await (await rita.ask(`/scaffolder/v2/tasks/${id}`)).json()).status;
      await expect
        .poll(statusOf, { timeout: 60_000, interval: 500 })
        .toBe('completed');
    });
  }

  it('a run that was interrupted goes on until somebody stops it', async () => {
    const { rita } = product.people;
    await rita.client.stopRun(refOf('running'), {
      attempt: 1,
      strategy: 'Stop',
    });
    const { message } = await rita.until('running', isEnded);
    expect(message).toBe('Stopped by user:default/rita');
  });

  it('no record looks forged', async () => {
    const { client } = product.people.adam;
    const { items } = await client.listWorkloads({});
    for (const { name } of items) {
      const { conditions } = await client.getWorkload(refOf(name));
      const types = conditions.map(({ type }) => type);
      expect.soft(types, name).not.toContain('GateTampered');
    }
  });
});
