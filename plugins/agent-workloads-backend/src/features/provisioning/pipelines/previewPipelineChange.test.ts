import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import {
  putLaunched,
  putWaiting,
} from '../../../core/wiring/__testUtils__/putWorkloads';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../../testUtils';
import { aSchedule } from '../../../testUtils/aSchedule';
import { applyLaunchAnswers } from './applyLaunchAnswers';

const NAME = 'visual-analysis-template';
const REPO = { name: 'repo', type: 'text', text: 'web' };
const DRY_RUN = { name: 'dry_run', type: 'yesNo', yes: true };
const ANSWERS = {
  parameters: [REPO, DRY_RUN],
  mode: 'Manual',
  approvers: ['group:default/approvers'],
  requiredApprovals: 1,
};

let api: Awaited<ReturnType<typeof startApi>>;
const addSchedule = (
  name: string,
  parameters: Record<string, string>,
  more?: object,
) => {
  const orchestration = { workflowTemplateRef: { name: NAME }, parameters };
  const spec = { objective: name, orchestration, ...more };
  return api.store.schedules.create(
    aSchedule({
      metadata: { name, uid: name },
      spec: { workloadTemplate: { spec } },
    }),
  );
};
const preview = (changes: object) =>
  request(api.server)
    .post(`/api/agent-workloads/pipelines/embedded/demo/${NAME}/form/previews`)
    .send({ answers: { ...ANSWERS, ...changes } });

beforeAll(async () => {
  api = await startApi();
  api.store.put(applyLaunchAnswers(aTemplate(), ANSWERS));
  putWaiting(api.store);
  putLaunched(api.store, 'not-started');
  await addSchedule('api', { repo: 'api' }, { approval: { mode: 'Manual' } });
  await addSchedule(
    'dry',
    { dry_run: 'true' },
    { approval: { mode: 'PolicyThenManual' } },
  );
});
afterAll(() => api.stop());

it.each([
  ['nothing that a schedule uses', {}, []],
  ['a parameter that has no name yet', { parameters: [REPO, DRY_RUN, {}] }, []],
  [
    'a name',
    { parameters: [{ ...REPO, name: 'repository' }, DRY_RUN] },
    [
      { name: 'api', problem: expect.stringMatching(/^repo is not a/) },
      { name: 'dry', newDefaults: ['repository'] },
    ],
  ],
  [
    'a parameter to required',
    { parameters: [{ ...REPO, text: '' }, DRY_RUN] },
    [
      {
        name: 'dry',
        problem: expect.stringContaining('needs the parameter repo'),
      },
    ],
  ],
  [
    'two defaults',
    {
      parameters: [
        { ...REPO, text: 'api' },
        { ...DRY_RUN, yes: false },
      ],
    },
    [
      { name: 'api', newDefaults: ['dry_run'] },
      {
        name: 'dry',
        newDefaults: ['repo'],
        keptParameters: ['dry_run'],
        keepsApproval: false,
      },
    ],
  ],
  [
    'to a looser mode',
    { mode: 'PolicyThenManual' },
    [{ name: 'api', keepsApproval: true }],
  ],
  ['to a stricter floor', { requiredApprovals: 2 }, []],
])('lists what is affected by changing %s', async (_, changes, items) => {
  expect((await preview(changes)).body).toMatchObject({
    runs: { items: [{ name: 'competitors' }], hasMore: false },
    schedules: { items, hasMore: false },
    hasSchedules: true,
  });
});

it('reports a schedule from Git whose value lacks quotes', async () => {
  await addSchedule('unquoted', JSON.parse('{"dry_run": true}'));
  expect((await preview({})).body.schedules.items).toMatchObject([
    { name: 'unquoted', problem: expect.stringContaining('must be a string') },
  ]);
});

it('refuses answers of the wrong type', async () => {
  expect((await preview({ parameters: 'repo' })).status).toBe(400);
});

it('says only that there are more to a caller who may not read them', async () => {
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  await api.forget();
  const hidden = { items: [], hasMore: true };
  expect((await preview({ parameters: [] })).body).toMatchObject({
    runs: hidden,
    schedules: hidden,
  });
});
