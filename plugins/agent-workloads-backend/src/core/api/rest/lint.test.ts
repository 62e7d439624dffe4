import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { InMemoryObjects } from '../../../features/provisioning/__testUtils__/InMemoryObjects';
import {
  anEnvironment,
  aSchedule,
  aTemplate,
  aWorkload,
} from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads/clusters';
let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

const lint = (
  body: object,
  {
    cluster = 'embedded',
    as = mockCredentials.user.header('user:default/ada'),
  } = {},
) =>
  request(api.server)
    .post(`${BASE}/${cluster}/pipelines/lint`)
    .set('Authorization', as)
    .send(body);
const rules = (body: { problems: Array<{ rule: string }> }) =>
  body.problems.map(({ rule }) => rule);

const referring = (template: string) =>
  aTemplate({
    spec: {
      entrypoint: 'main',
      templates: [
        {
          name: 'main',
          steps: [
            [
              {
                name: 'other',
                templateRef: {
                  name: 'visual-analysis-template',
                  template,
                },
              },
            ],
          ],
        },
      ],
    },
  });

describe('POST /clusters/{cluster}/pipelines/lint', () => {
  it('answers 401 without a token', async () => {
    const as = mockCredentials.none.header();
    expect((await lint({ manifest: {} }, { as })).status).toBe(401);
  });

  it('tells the problems of a manifest, whatever it is', async () => {
    const response = await lint({ manifest: { kind: 'Pod' } });
    expect(response.status).toBe(200);
    expect(response.body.problems).toContainEqual({
      severity: 'error',
      rule: 'shape',
      path: 'kind',
      message: expect.stringContaining('must be WorkflowTemplate'),
    });
  });

  it('looks references up in the namespace that is named', async () => {
    const manifest = referring('ghost');
    expect(rules((await lint({ manifest })).body)).toContain(
      'unknown-reference',
    );
    const there = await lint({
      manifest: referring('suspend-gate'),
      namespace: 'demo',
    });
    expect(rules(there.body)).not.toContain('unknown-reference');
    const missing = await lint({ manifest, namespace: 'demo' });
    expect(missing.body.problems).toContainEqual(
      expect.objectContaining({
        severity: 'error',
        rule: 'unknown-reference',
      }),
    );
  });

  it('only warns where the namespace is yet to be made', async () => {
    const { body } = await lint({
      manifest: referring('suspend-gate'),
      namespace: 'team-new',
    });
    expect(body.problems).toContainEqual(
      expect.objectContaining({
        severity: 'warning',
        rule: 'unknown-reference',
      }),
    );
  });

  it('allows the Secrets before a gate that the environment allows', async () => {
    const env = (name: string) => ({
      name,
      valueFrom: { secretKeyRef: { name, key: 'token' } },
    });
    const manifest = aTemplate({
      spec: {
        entrypoint: 'main',
        templates: [
          { name: 'main', container: { env: [env('model'), env('bank')] } },
        ],
      },
    });
    const environment = anEnvironment();
    environment.metadata.annotations = {
      [ANNOTATIONS.secretsBeforeGate]: 'store, model',
    };
    api.store.environments.receive(environment, false);
    const { body } = await lint({ manifest, namespace: 'demo' });
    expect(
      body.problems.filter(
        ({ rule }: { rule: string }) => rule === 'secret-before-gate',
      ),
    ).toEqual([
      expect.objectContaining({
        severity: 'error',
        message: expect.stringContaining('the Secret bank'),
      }),
    ]);
  });

  it('warns of Secrets that the steps of a sound pipeline lack there', async () => {
    await api.stop();
    const objects = new InMemoryObjects();
    const provisioning = { objects, namespaces: [] } as never;
    api = await startApi({ provisioning });
    const envFrom = [{ secretRef: { name: 'crm-login' } }];
    const container = {
      image: 'a:1',
      envFrom,
      resources: { limits: { cpu: '1', memory: '1Gi' } },
      securityContext: {
        runAsNonRoot: true,
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        seccompProfile: { type: 'RuntimeDefault' },
      },
    };
    const tasks = [
      { name: 'gate', template: 'gate' },
      { name: 'act', template: 'act', depends: 'gate' },
    ];
    const templates = [
      { name: 'main', dag: { tasks } },
      { name: 'gate', suspend: {} },
      { name: 'act', container },
    ];
    const manifest = aTemplate({ spec: { entrypoint: 'main', templates } });
    const { body } = await lint({ manifest, namespace: 'demo' });
    expect(body.problems).toContainEqual({
      severity: 'warning',
      rule: 'missing-in-environment',
      path: '',
      message: expect.stringMatching(/^The Secret crm-login does not exist\./),
    });
  });

  it.each([
    [2, []],
    [
      3,
      [
        'The gate needs 3 approvals, but only 2 people can approve. Add approvers, or require fewer approvals',
      ],
    ],
  ])(
    'counts the approvers for %s approvals',
    async (requiredApprovals, messages) => {
      const templates = [
        { name: 'main', dag: { tasks: [{ name: 'gate', template: 'gate' }] } },
        { name: 'gate', suspend: {} },
      ];
      const manifest = aTemplate({ spec: { entrypoint: 'main', templates } });
      manifest.metadata.annotations = {
        ...manifest.metadata.annotations,
        [ANNOTATIONS.endsAtGate]: 'true',
        [ANNOTATIONS.approvalFloor]: JSON.stringify({
          mode: 'Manual',
          approvers: ['group:default/risk'],
          requiredApprovals,
        }),
      };
      const { body } = await lint({ manifest, namespace: 'demo' });
      expect(
        body.problems.filter(
          ({ rule }: { rule: string }) => rule === 'too-few-approvers',
        ),
      ).toMatchObject(messages.map(message => ({ message })));
    },
  );

  it('names the active schedules that the new version breaks', async () => {
    const { spec } = aWorkload();
    const { orchestration } = spec;
    const workloadTemplate = {
      spec: {
        ...spec,
        orchestration: { ...orchestration, parameters: { person: 'Ada' } },
      },
    };
    const schedule = aSchedule({ spec: { workloadTemplate } });
    const broken = async () => {
      const templates = [{ name: 'main', suspend: {} }];
      const manifest = aTemplate({ spec: { entrypoint: 'main', templates } });
      const answer = await lint({ manifest, namespace: 'demo' });
      return answer.body.problems.filter(
        ({ rule }: { rule: string }) => rule === 'breaks-schedule',
      );
    };
    api.store.schedules.put(schedule);
    expect(await broken()).toEqual([
      expect.objectContaining({
        message: expect.stringMatching(
          /^The schedule nightly can't launch this version: person is not a parameter/,
        ),
      }),
    ]);
    const stopped = { ...schedule.spec, suspend: true };
    api.store.schedules.put({ ...schedule, spec: stopped });
    expect(await broken()).toEqual([]);
  });

  it('tells nothing of a namespace to who may not apply pipelines there', async () => {
    api.decisions['agentworkload.pipeline.apply'] = {
      result: AuthorizeResult.DENY,
    };
    const { status, body } = await lint({
      manifest: referring('suspend-gate'),
      namespace: 'demo',
    });
    expect(status).toBe(403);
    expect(body.error.message).toContain('check pipelines in demo');
    expect((await lint({ manifest: {} })).status).toBe(200);
  });

  it('names the clusters that there are', async () => {
    const { status, body } = await lint({ manifest: {} }, { cluster: 'moon' });
    expect(status).toBe(404);
    expect(body.error.message).toContain('Choose one of these: embedded');
  });

  it('takes manifests that are larger than forms, and refuses those that no cluster takes', async () => {
    const manifest = (size: number) => ({
      kind: 'Pod',
      text: 'x'.repeat(size),
    });
    expect((await lint({ manifest: manifest(1_000_000) })).status).toBe(200);
    const { status, body } = await lint({ manifest: manifest(3_000_000) });
    expect(status).toBe(400);
    expect(body.error.message).toContain('request entity too large');
  });
});

it.each([
  [{ requiredApprovals: 2 }, { mode: 'Manual' }, true],
  [{}, { mustInclude: ['group:default/a', 'group:default/b'] }, true],
  [{ mode: 'Manual' }, { requiredApprovals: 2 }, false],
  [{}, { mode: 'Manual', requiredApprovals: 2 }, false],
])(
  'says if the policy can skip the approvers of the floor %j with the defaults %j',
  async (floor, defaults, isWarned) => {
    const annotations = {
      [ANNOTATIONS.approvalFloor]: JSON.stringify(floor),
      [ANNOTATIONS.approvalDefaults]: JSON.stringify(defaults),
    };
    const { body } = await lint({
      manifest: {
        ...aTemplate({ metadata: { annotations } }),
        spec: {
          entrypoint: 'main',
          templates: [
            {
              name: 'main',
              dag: { tasks: [{ name: 'gate', template: 'gate' }] },
            },
            { name: 'gate', suspend: {} },
          ],
        },
      },
    });
    expect(body.problems).not.toContainEqual(
      expect.objectContaining({ severity: 'error' }),
    );
    expect(rules(body).includes('approval-mode')).toBe(isWarned);
  },
);
