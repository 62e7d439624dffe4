import { gunzipSync } from 'node:zlib';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { isSameFile } from '../../core/domain/contract/isSameFile';
import { buildReviewsFile } from '../../core/domain/workload/seals/buildReviewsFile';
import { startBatches } from './__testUtils__/startBatches';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const targets = ['component:default/c0'];

let portal: Awaited<ReturnType<typeof startBatches>>;
let id: string;
beforeEach(async () => {
  portal = await startBatches(openTestDatabase(), {
    hasDiffs: true,
  });
  ({ id } = await portal.create({ targets }));
  await portal.finish(targets, 'failed-action');
});
afterEach(() => portal.stop());

async function decide(decision: string, comment: string, title?: string) {
  const { status } = portal.findWorkload(targets[0]);
  const run = status?.argoWorkflow?.name;
  const { body } = await portal
    .call('post', `${portal.getGatePath(targets[0])}/decisions`, 'grace')
    .set('Idempotency-Key', `decision-${run}`)
    .send({
      decision,
      comment,
      evidenceDigest: status?.gates?.[0]?.evidenceDigest,
      ...(title && {
        selection: { edited: { 'pull-request': { run, title } } },
      }),
    });
  expect(body.error).toBeUndefined();
  await portal.settle();
}

async function runAgain() {
  await portal
    .call('post', `/batches/${id}/targets/run`)
    .send({ targets })
    .expect(200);
  await portal.settle();
}

const copy = () =>
  portal.create(
    {
      targets,
      copiedFrom: id,
      launch: { ...portal.launch, objective: 'Corrected' },
    },
    'the-copy',
  );

async function readReviews(batch: string, attempt: number) {
  const [row] = (await portal.get(batch)).targets;
  expect(row?.state).toBe('Waiting');
  return JSON.parse(
    portal.store.files.get(`${row?.workload}-${attempt}-reviews`) ?? 'null',
  );
}

it('hands all rounds to a retry, to the successor of a deleted workload, and to a copy', async () => {
  expect(await readReviews(id, 1)).toBeNull();
  await decide('sendBack', 'Pin it', 'First title');
  expect((await readReviews(id, 2)).sentBack.gzip).toBeDefined();
  await decide('approve', 'Thanks', 'OPS-7');
  await portal.finish(targets, 'crash');
  await runAgain();
  await portal.finish(targets, 'change');
  await runAgain();
  const { seal: _seal, ...reviews } = await readReviews(id, 4);
  expect(reviews).toEqual({
    comments: ['Pin it', 'Thanks'],
    edited: { 'pull-request': { title: 'OPS-7' } },
    gaps: [],
    approved: expect.objectContaining({ isSameRequest: true }),
  });
  expect(
    gunzipSync(Buffer.from(reviews.approved.gzip, 'base64')).toString(),
  ).toMatch(/^Diff of .*-2$/);
  expect(
    [...portal.store.files.keys()].filter(name => name.endsWith('-previous')),
  ).toEqual([expect.stringMatching(/-2-previous$/)]);

  portal.store.remove(
    'AgentWorkload',
    portal.findWorkload(targets[0]).metadata,
  );
  await portal.settle();
  for (const { metadata } of portal.store.workflows.list())
    portal.store.vanish('Workflow', metadata);
  portal.store.files.clear();
  await portal.settle();
  await runAgain();
  expect(await readReviews(id, 1)).toMatchObject(reviews);
  expect(await readReviews((await copy()).id, 1)).toMatchObject({
    ...reviews,
    approved: { isSameRequest: false },
  });
});

it("names a review that the copy's requester may not read, and leaves it out", async () => {
  await decide('approve', 'Confidential', 'OPS-7');
  portal.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  await portal.forget();
  expect(await readReviews((await copy()).id, 1)).toEqual({
    comments: [],
    edited: {},
    gaps: [expect.stringContaining("doesn't have permission")],
    seal: expect.any(String),
  });
});

it('names a proposal that was changed, and keeps the comment and the edit', async () => {
  await decide('approve', 'Thanks', 'OPS-7');
  const [record] = (await portal.history.list({ limit: 1 })).items;
  const proposal = record?.artifacts.find(one => one.artifact === 'proposal');
  portal.artifactStore.put('artifacts', proposal?.key ?? '', '{}');
  await runAgain();
  expect(await readReviews(id, 2)).toMatchObject({
    comments: ['Thanks'],
    edited: { 'pull-request': { title: 'OPS-7' } },
    gaps: [expect.stringMatching(/attempt 1 of .* is gone or was changed/)],
  });
});

it('accepts the file of an interrupted start, but no edited one', () => {
  const build = (comments: string[]) =>
    buildReviewsFile({
      workflowName: 'run-2',
      reviews: { comments, edited: {}, gaps: [] },
      sealer: portal.services.sealer,
      scope: { clusterUid: 'c', namespace: 'demo', workloadUid: 'w' },
    });
  const { text } = build(['One']);
  const later = build(['One', 'Two']);
  expect(isSameFile(later, text)).toBe(true);
  expect(isSameFile(later, text.replace('One', 'Other'))).toBe(false);
});
