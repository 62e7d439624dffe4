import { computeStanding } from '../domain/workload/standing';
import { aTemplate, NODE_IDS } from '../../testUtils';
import { ACTIONS, DOM, PROPOSAL, proposing } from '../../testUtils/proposing';
import {
  aCluster,
  launched,
  RUN,
  runAgain,
} from '../../testUtils/reconcilerHarness';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';

const approved = (cluster: Awaited<ReturnType<typeof proposing>>) =>
  JSON.parse(cluster.store.files.get('competitors-1-approved') ?? 'null');

it('gives the steps what the workload asks for, before the run starts', async () => {
  const { store } = await proposing(JSON.stringify(PROPOSAL));
  expect(store.writes.indexOf('createFile')).toBeLessThan(
    store.writes.indexOf('createWorkflow'),
  );
  const request = store.files.get('competitors-1-request') ?? '';
  expect(JSON.parse(request)).toMatchObject({
    objective: expect.any(String),
    jobId: 'competitors',
    attempt: 1,
    series: 'workload-workload-uid-1',
    parameters: { max_pages: expect.any(String) },
  });
});

it('passes the basis of the confidence to the policy', async () => {
  const basis = { confidenceBasis: 'completeness' };
  const cluster = await proposing(JSON.stringify({ ...PROPOSAL, ...basis }));
  expect(cluster.asked[0]).toMatchObject(basis);
});

it('starts a run whose request was written before an upgrade', async () => {
  const { store } = await proposing(JSON.stringify(PROPOSAL));
  const name = 'competitors-1-request';
  const {
    series: _,
    requester: __,
    url: ___,
    ...legacy
  } = JSON.parse(store.files.get(name) ?? '');
  const cluster = aCluster();
  cluster.store.files.set(name, JSON.stringify(legacy));
  const volumes = [
    { name: 'in', configMap: { name: '{{workflow.name}}-request' } },
  ];
  cluster.store.put(aTemplate({ spec: { volumes } }));
  cluster.store.put(launched());
  await cluster.settle();
  expect(cluster.store.writes).toContain('createWorkflow');
});

it('reads a proposal as PowerShell saves it', async () => {
  const text = `\ufeff${JSON.stringify(PROPOSAL)}`;
  for (const encoding of ['utf8', 'utf16le'] as const) {
    const cluster = await proposing(Buffer.from(text, encoding));
    expect(cluster.asked[0]?.actions[0]?.title).toBe('Refund {{20}} €');
  }
});

it('reads a proposal in UTF-16 without a mark, as stored gates may have it', async () => {
  const bytes = Buffer.from(JSON.stringify(PROPOSAL), 'utf16le');
  for (const stored of [bytes, Buffer.from(bytes).swap16()]) {
    const cluster = await proposing(stored);
    expect(cluster.asked[0]?.actions[0]?.title).toBe('Refund {{20}} €');
  }
});

it('gives the steps after the gate exactly the actions that people approved', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  expect(cluster.asked[0]).toMatchObject({
    confidence: 0.96,
    actions: [
      {
        id: 'T-1',
        kind: 'refund',
        title: 'Refund {{20}} €',
        parameters: { amount: 20 },
      },
      { id: 'T-2', confidence: 0.8, destructive: true },
    ],
  });
  await cluster.decide({ comment: 'fine' });
  await cluster.settle();
  expect(cluster.node()?.phase).toBe('Succeeded');
  expect(approved(cluster)).toEqual({
    decision: 'approve',
    by: ['user:default/grace'],
    comment: 'fine',
    actions: ACTIONS,
  });
});

describe('if approvers change the proposal', () => {
  const edit = (amount: number, excluded = ['T-2']) => ({
    selection: JSON.stringify({
      answers: { why: 'Late' },
      edited: { 'T-1': { amount } },
      excluded,
    }),
  });

  it('the steps get exactly that, once enough people want the same', async () => {
    const cluster = await proposing(JSON.stringify(PROPOSAL), DOM, 2);
    await cluster.decide();
    await cluster.decide({ by: 'user:default/linus', ...edit(15) });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Waiting');
    await cluster.decide({ id: 'again', ...edit(15) });
    await cluster.settle();
    expect(approved(cluster)).toMatchObject({
      by: ['user:default/linus', 'user:default/grace'],
      actions: [{ ...ACTIONS[0], parameters: { amount: 15 } }],
      answers: { why: 'Late' },
    });
  });

  it('the policy sees their answers', async () => {
    const cluster = await proposing(JSON.stringify(PROPOSAL));
    cluster.says.denies = () => cluster.asked.at(-1)?.answers?.why === 'Late';
    await cluster.decide({ selection: '{"answers":{"why":"Late"}}' });
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      policy: { deniedEdit: expect.stringContaining('Too much.') },
    });
  });

  it('nothing runs that the policy denies then', async () => {
    const cluster = await proposing(JSON.stringify(PROPOSAL));
    cluster.says.denies = ({ parameters }) => Number(parameters?.amount) > 500;
    await cluster.decide(edit(900));
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      policy: {
        deniedEdit: 'The policy denies the edited action T-1: Too much.',
      },
    });
    await cluster.decide({ id: 'second', ...edit(400) });
    await cluster.settle();
    expect(approved(cluster).actions).toEqual([
      { ...ACTIONS[0], parameters: { amount: 400 } },
    ]);
  });
});

it('asks the policy about the actions that are left without the excluded ones', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  const hasBoth = () => cluster.asked.at(-1)?.actions.length === 2;
  cluster.says.denies = () => !hasBoth();
  await cluster.decide({ selection: '{"excluded":["T-1"]}' });
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    policy: { deniedEdit: 'The policy denies the action T-2: Too much.' },
  });
});

it('ends a gate that was sent back, even if the portal was killed while the object store was away', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  await cluster.decide({ decision: 'sendBack', comment: 'Less' });
  await cluster.pass();
  const { store } = cluster.artifacts;
  const away = () => Promise.reject(new Error('away'));
  cluster.artifacts.store = { list: away, read: away };
  cluster.store.beforeWrite = write => {
    if (write === 'patchWorkflow') throw new Error('killed');
  };
  await expect(cluster.pass()).rejects.toThrow('killed');
  cluster.store.beforeWrite = () => {};
  cluster.artifacts.store = store;
  await cluster.settle();
  expect(cluster.node()?.phase).toBe('Failed');
  const previous = cluster.store.files.get('competitors-2-previous') ?? '';
  expect(JSON.parse(previous)).toMatchObject({
    comment: 'Less',
    proposal: PROPOSAL,
  });
});

it('waits for an approver if the agent asks a question', async () => {
  const questions = [{ id: 'why', text: 'Why?', type: 'string' }];
  const cluster = await proposing(JSON.stringify({ ...PROPOSAL, questions }));
  cluster.says.verdict = 'allow';
  await cluster.clock.advance(10 * 60_000);
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    policy: {
      verdict: 'review',
      reasons: [{ code: 'question' }],
      actionVerdicts: 'aa',
    },
  });
});

it('never gives the steps an action that the policy denied, whatever people approve', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  cluster.says.actions = [{ id: 'T-2', verdict: 'deny', reasons: [] }];
  await cluster.decide();
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Approved',
    policy: { verdict: 'review', actionVerdicts: 'rd' },
  });
  expect(approved(cluster).actions).toEqual(ACTIONS.slice(0, 1));
});

it('runs nothing while the policy gives no answer, whatever people approve', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  cluster.says.nothing = true;
  await cluster.decide();
  await cluster.settle();
  expect(cluster.node()?.phase).toBe('Running');
  cluster.says.nothing = false;
  await cluster.settle();
  expect(approved(cluster).actions).toEqual(ACTIONS);
});

it('does not run an action that was denied when people approved', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  await cluster.decide({ actionVerdicts: 'rd' });
  await cluster.settle();
  expect(approved(cluster).actions).toEqual(ACTIONS.slice(0, 1));
});

it('gives the steps no approval after a rejection', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  await cluster.decide({ decision: 'reject', comment: 'no' });
  await cluster.settle();
  expect(cluster.node()?.phase).toBe('Failed');
  expect(approved(cluster)).toBeNull();
});

it('does not go on if somebody else wrote the approval', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  cluster.store.files.set('competitors-1-approved', '{"actions":["all"]}');
  await cluster.decide();
  await cluster.settle();
  expect(cluster.node()?.phase).toBe('Running');
  expect(cluster.status()?.message).toContain(
    'ConfigMap competitors-1-approved exists with other content',
  );
});

it('approves nothing if the proposal was changed after the gate opened', async () => {
  const cluster = await proposing(JSON.stringify(PROPOSAL));
  cluster.stored.proposal = JSON.stringify({ actions: [] });
  await cluster.decide();
  await cluster.settle();
  expect(cluster.gate()).toMatchObject({
    state: 'Waiting',
    evidenceChanged: true,
  });
});

const invalid = (why: string) =>
  `In proposal.json of the step dom: ${why}. Fix the step, and repeat the run`;
const T1 = '{"id":"T-1","title":"Refund"}';

it.each<[string, { text: string | Buffer; says: string; steps?: string[] }]>([
  [
    'is no JSON',
    {
      text: '{"actions":[',
      says: invalid('it is not valid JSON: Unexpected end of JSON input'),
    },
  ],
  [
    'has two actions with the same id',
    {
      text: `{"actions":[${T1},${T1}]}`,
      says: invalid('actions[1].id: another action has the same id'),
    },
  ],
  [
    'has an action without a title',
    {
      text: `{"actions":[${T1},{"id":"T-2"}]}`,
      says: invalid('actions[1].title is missing'),
    },
  ],
  [
    'has 1,001 actions',
    {
      text: JSON.stringify({
        actions: Array.from({ length: 1001 }, (_, n) => ({
          id: `${n}`,
          title: 'Refund',
        })),
      }),
      says: invalid('actions: there are more than 1,000 actions'),
    },
  ],
  [
    'has 300 KiB',
    {
      text: JSON.stringify({ summary: 'x'.repeat(300 * 1024), actions: [] }),
      says: invalid('it has more than 256 KiB'),
    },
  ],
  [
    'is packed',
    {
      text: Buffer.from([0x1f, 0x8b, 8, 0]),
      says: 'In proposal.json of the step dom: it is packed with gzip. Add "archive: { none: {} }" to the output artifact, and repeat the run',
    },
  ],
  [
    'is in Windows-1252',
    {
      text: Buffer.from(
        '{"actions":[{"id":"T-1","title":"Müller GmbH für Bäckerei Groß"}]}',
        'latin1',
      ),
      says: invalid('it is not UTF-8. Save it as UTF-8'),
    },
  ],
  [
    'comes from two steps',
    {
      text: JSON.stringify(PROPOSAL),
      says: 'The steps screenshot and dom both have a proposal, but only one step before a gate can have one. Remove the output artifact "proposal" from the other step, and repeat the run',
      steps: [NODE_IDS.dom, NODE_IDS.screenshot],
    },
  ],
])(
  'stops the run without a gate if its proposal %s',
  async (_what, example) => {
    const { text, says, steps } = example;
    const cluster = await proposing(text, steps);
    expect(cluster.status()).toMatchObject({
      gates: [],
      message: `The proposal is invalid. ${says}`,
    });
    expect(cluster.asked).toEqual([]);
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
  },
);

describe('what the step after the gate reports', () => {
  /** The condition after T-1 was approved and T-2 was not. */
  async function reporting(result: string, connects = false) {
    const cluster = await proposing(JSON.stringify(PROPOSAL));
    await cluster.decide({ selection: '{"excluded":["T-2"]}' });
    await cluster.settle();
    cluster.stored.result = result;
    if (connects) cluster.store.connections.set('demo', aConnectedNamespace());
    cluster.write('succeeded', [
      ...DOM.map(id => [id, 'proposal'] as const),
      [NODE_IDS.synthesis, 'result'],
    ]);
    await cluster.settle();
    expect(cluster.status()?.phase).toBe('Completed');
    return cluster;
  }
  const done = (...ids: string[]) =>
    JSON.stringify({ done: ids.map(id => ({ id, ok: true })) });

  it('is fine if it is what people approved', async () => {
    const cluster = await reporting(done('T-1'));
    expect(cluster.condition('ResultDiffers')).toBeUndefined();
    expect(cluster.status()?.message).toBe('The run completed');
  });

  it("is a problem if it can't be read, because the namespace was connected", async () => {
    const cluster = await reporting(done('T-1'), true);
    expect(cluster.status()?.message).toMatch(/can't be compared.*connected/);
  });

  it('is read once, however often the portal looks at the ended run', async () => {
    const cluster = await reporting(done('T-1'));
    const { reads } = cluster.stored;
    await cluster.pass();
    await cluster.pass();
    expect(cluster.stored.reads).toBe(reads);
  });

  it.each([
    [
      'an action twice',
      done('T-1', 'T-1'),
      'The step synthesis ran actions more than once, according to its result.json: T-1. Undo the duplicates, and fix the step',
    ],
    [
      'actions that nobody approved',
      done('T-1', 'T-2', 'T-9'),
      "The step synthesis ran actions that weren't approved, according to its result.json: T-2, T-9. Undo them, and fix the step",
    ],
    [
      'something else',
      '{"done":[{"id":"T-1"}]}',
      "The file result.json of the step synthesis can't be read: done[0].ok is missing. Check what the step did, and fix the step",
    ],
  ])('is a problem if it names %s', async (_what, result, says) => {
    const cluster = await reporting(result);
    expect(cluster.condition('ResultDiffers')).toMatchObject({
      status: 'True',
      message: says,
    });
    expect(cluster.status()?.message).toBe(`The run completed. ${says}`);
    expect(computeStanding(cluster.status() ?? {})).toMatchObject({
      state: 'Completed',
      standing: 'Differs',
    });
  });
});

describe('what an earlier attempt did', () => {
  const HALF_DONE = JSON.stringify({
    done: [
      { id: 'T-1', ok: true },
      { id: 'T-2', ok: false, message: 'The bank is closed' },
    ],
  });

  /** The second gate after T-1 worked and T-2 failed, or after another result. With `null` there is no file. */
  async function secondGate(
    result: string | null = HALF_DONE,
    selection?: string,
    died?: string,
    meanwhile?: (
      cluster: Awaited<ReturnType<typeof proposing>>,
    ) => Promise<void>,
  ) {
    const cluster = await proposing(JSON.stringify(PROPOSAL));
    await cluster.decide({ selection });
    await cluster.settle();
    cluster.stored.result = result ?? '';
    const proposal = DOM.map(id => [id, 'proposal'] as const);
    cluster.write(
      'succeeded',
      result === null
        ? proposal
        : [...proposal, [NODE_IDS.synthesis, 'result']],
      RUN,
      died,
    );
    await cluster.settle();
    await runAgain(cluster);
    await cluster.settle();
    await meanwhile?.(cluster);
    const second = { ...RUN, name: 'competitors-2' };
    cluster.write('waiting', [[NODE_IDS.dom, 'proposal']], second);
    await cluster.settle();
    const file = (name: string) =>
      JSON.parse(cluster.store.files.get(`competitors-2-${name}`) ?? 'null');
    return { ...cluster, file };
  }

  it.each([
    ['is unknown once the retention has pruned it', 1, 'zz'],
    ['is nothing if it has no record, and nothing was pruned', undefined, '-'],
  ])('%s', async (_name, retentionMs, want) => {
    const cluster = await secondGate(
      HALF_DONE,
      undefined,
      undefined,
      async ({ ports, history, clock }) => {
        await clock.advance(1000);
        ports.retentionMs = retentionMs;
        expect(await history.prune(new Date('2100-01-01'))).toBe(1);
      },
    );
    expect(cluster.gate()?.doneBefore).toBe(want);
  });

  it('belongs to the same series', async () => {
    const cluster = await secondGate();
    expect(cluster.file('request').series).toBe('workload-workload-uid-1');
  });

  it('is named at the next gate, and does not run again', async () => {
    const cluster = await secondGate();
    expect(cluster.file('results')).toEqual({
      done: [
        { id: 'T-1', ok: true, attempt: 1 },
        { id: 'T-2', ok: false, message: 'The bank is closed', attempt: 1 },
      ],
    });
    expect(cluster.gate()?.doneBefore).toBe('1-');
    await cluster.decide({ by: 'user:default/linus' });
    await cluster.settle();
    expect(cluster.file('approved').actions).toEqual(ACTIONS.slice(1));
  });

  it.each([
    ['half written', HALF_DONE.slice(0, 20), undefined, 'ii'],
    ['too large', HALF_DONE.padEnd(300_000), undefined, 'ii'],
    ['half written', HALF_DONE.slice(0, 20), '{"excluded":["T-2"]}', 'i-'],
    [
      'in part unreadable',
      '{"done":[{"id":"T-1","ok":false},7]}',
      undefined,
      '-i',
    ],
  ])(
    'may be all that was approved, if its result is %s',
    async (_what, result, selection, want) => {
      const cluster = await secondGate(result, selection);
      expect(cluster.gate()?.doneBefore).toBe(want);
      await cluster.decide({ by: 'user:default/linus' });
      await cluster.settle();
      expect(cluster.file('approved').actions).toEqual(
        ACTIONS.filter((_, place) => want[place] === '-'),
      );
    },
  );

  it.each([
    ['pod deleted', null, 'ii'],
    ['main: OOMKilled (exit code 137)', null, 'ii'],
    [
      'main: OOMKilled (exit code 137)',
      '{"done":[{"id":"T-1","ok":true}]}',
      '1i',
    ],
    ['main: Error (exit code 1)', HALF_DONE, '1-'],
    ['pods "act" is forbidden: exceeded quota', null, '-'],
    ['ErrImagePull: not found', null, '-'],
  ])(
    'may be what the step did not report before it died: %s, %s',
    async (died, result, want) => {
      const cluster = await secondGate(result, undefined, died);
      expect(cluster.gate()?.doneBefore).toBe(want);
      // Otherwise the run could end without the actions, and nobody would know.
      cluster.says.verdict = 'allow';
      await cluster.clock.advance(10 * 60_000);
      await cluster.settle();
      expect(cluster.gate()?.policy?.verdict).toBe(
        want.includes('i') ? 'review' : 'allow',
      );
    },
  );

  it('is left to people if the agent takes new ids in each attempt', async () => {
    const calls = (attempt: number) =>
      JSON.stringify({
        confidence: 1,
        actions: ['Noor', 'Sam', 'Sam'].map((customer, place) => ({
          id: `call_${attempt}${place}`,
          title: `refund ${customer}`,
          parameters: { tool: 'refund', arguments: { customer, amount: 20 } },
        })),
      });
    const done = ['call_10', 'call_11'].map(id => ({ id, ok: true }));
    const cluster = await proposing(calls(1));
    await cluster.decide();
    await cluster.settle();
    cluster.stored.result = JSON.stringify({ done });
    const files = [[NODE_IDS.dom, 'proposal'] as const];
    cluster.write('succeeded', [...files, [NODE_IDS.synthesis, 'result']]);
    await cluster.settle();
    const { uid } = cluster.store.workflows.get(RUN)?.metadata ?? {};
    cluster.stored.earlier.set(uid ?? '', calls(1));
    cluster.stored.proposal = calls(2);
    await runAgain(cluster);
    await cluster.settle();
    cluster.says.verdict = 'allow';
    cluster.write('waiting', files, { ...RUN, name: 'competitors-2' });
    await cluster.settle();
    // One of the two refunds to Sam is not paid yet.
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      doneBefore: 'AA-',
      policy: { verdict: 'review', reasons: [{ code: 'same-done' }] },
    });
  });

  it.each([
    [{ kind: 'refund' }, { kind: 'refund' }, '1'],
    [{ kind: 'refund' }, { kind: 'charge' }, 'R'],
    [{ kind: 'refund' }, { kind: 'charge', id: 'b' }, '-'],
    [{ kind: 'refund' }, { kind: 'refund', id: 'b' }, 'A'],
    [{}, { kind: 'refund' }, '1'],
    [{ kind: 'refund' }, {}, '1'],
  ])('is compared by kind: %j, then %j', async (first, second, want) => {
    const write = (more: object) =>
      JSON.stringify({
        actions: [{ id: 'a', title: 'A', parameters: { order: 7 }, ...more }],
      });
    const cluster = await proposing(write(first));
    await cluster.decide();
    await cluster.settle();
    cluster.stored.result = '{"done":[{"id":"a","ok":true}]}';
    const files = [[NODE_IDS.dom, 'proposal'] as const];
    cluster.write('succeeded', [...files, [NODE_IDS.synthesis, 'result']]);
    await cluster.settle();
    const { uid } = cluster.store.workflows.get(RUN)?.metadata ?? {};
    cluster.stored.earlier.set(uid ?? '', write(first));
    cluster.stored.proposal = write(second);
    await runAgain(cluster);
    await cluster.settle();
    cluster.write('waiting', files, { ...RUN, name: 'competitors-2' });
    await cluster.settle();
    expect(cluster.gate()?.doneBefore).toBe(want);
  });

  it('runs again if a person includes it', async () => {
    const cluster = await secondGate();
    await cluster.decide({
      by: 'user:default/linus',
      selection: '{"included":["T-1"]}',
    });
    await cluster.settle();
    expect(cluster.file('approved').actions).toEqual(ACTIONS);
  });

  it('does not let the policy approve the rest if it denies that', async () => {
    const cluster = await secondGate();
    // It allows T-2 only together with T-1.
    cluster.says.denies = () => cluster.asked.at(-1)?.actions.length === 1;
    await cluster.decide({ by: 'user:default/linus' });
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      policy: { deniedEdit: 'The policy denies the action T-2: Too much.' },
    });
  });
});
