import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { parse } from 'yaml';
import { anEnvironment, aTemplate, requesterOf } from '../../../testUtils';
import { InMemoryObjects } from '../../../features/provisioning/__testUtils__/InMemoryObjects';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads';
const DENY = { result: AuthorizeResult.DENY } as const;
const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

describe('POST /workloads', () => {
  const REQUEST = {
    cluster: 'embedded',
    namespace: 'demo',
    name: 'new-one',
    objective: 'Compare {{prices}}',
    owner: 'group:default/market-research',
    targetUrls: ['https://shop.example/'],
    pipeline: { name: 'visual-analysis-template' },
    parameters: { max_pages: '10' },
    approval: { approvers: ['group:default/risk'] },
  };
  const launch = (body: object = {}, who = as('ada'), query = '') =>
    request(api.server)
      .post(`${BASE}/workloads${query}`)
      .set('Authorization', who)
      .send({ ...REQUEST, ...body });

  it('creates a workload whose requester is sealed', async () => {
    const { body, status } = await launch();
    expect(status).toBe(201);
    expect(body).toMatchObject({
      name: 'new-one',
      requester: 'user:default/ada',
      owner: 'group:default/market-research',
      phase: 'Pending',
    });
    const created = await api.store.readWorkload({
      namespace: 'demo',
      name: 'new-one',
    });
    expect(created && requesterOf(created, 1)).toEqual({
      kind: 'known',
      by: 'user:default/ada',
    });
    expect(api.auditEvent.success).toHaveBeenCalledWith({
      meta: expect.objectContaining({ name: 'new-one' }),
    });
  });

  describe("after the pipeline's defaults have changed", () => {
    const repeat = (body?: object) =>
      launch(body).set('Idempotency-Key', 'one-launch');
    const setDefaults = (seconds: string, approval: object) => {
      const annotations = {
        ...aTemplate().metadata.annotations,
        [ANNOTATIONS.runSeconds]: seconds,
        [ANNOTATIONS.gateSeconds]: seconds,
        [ANNOTATIONS.approvalDefaults]: JSON.stringify(approval),
      };
      api.store.put(aTemplate({ metadata: { annotations } }));
    };

    it.each(['this version', '0.3.0'])(
      'an identical retry returns the workload from %s',
      async version => {
        setDefaults('600', { mode: 'Manual' });
        const { uid } = (await repeat().expect(201)).body;
        if (version === '0.3.0')
          for (const stored of structuredClone(api.store.workloads.list())) {
            delete stored.metadata.annotations?.[ANNOTATIONS.launchDigest];
            api.store.put(stored);
          }
        setDefaults('900', { threshold: '0.99' });
        expect((await repeat().expect(201)).body.uid).toBe(uid);
        await repeat({ timeouts: { execution: 900 } }).expect(409);
      },
    );

    it('a value of the first call is not mistaken for a default', async () => {
      await repeat({ timeouts: { execution: 600 } }).expect(201);
      setDefaults('900', {});
      expect((await repeat()).status).toBe(409);
    });
  });

  it('gives a name and an owner where none are given', async () => {
    const { body } = await launch({ name: undefined, owner: undefined });
    expect(body.name).toMatch(/^visual-analysis-template-[a-z0-9]{5}$/);
    expect(body.owner).toBe('user:default/ada');
  });

  it('previews without creating: manifest, effective terms, no problems', async () => {
    api.store.put(
      aTemplate({
        metadata: {
          annotations: {
            [ANNOTATIONS.approvalFloor]: JSON.stringify({
              requiredApprovals: 2,
              threshold: '0.99',
            }),
          },
        },
      }),
    );
    const { body, status } = await launch(
      { parameters: {}, autoApproveThreshold: '0.50' },
      as('ada'),
      '?dryRun=true',
    );
    expect(status).toBe(200);
    expect(body.problems).toEqual([]);
    expect(body.terms).toMatchObject({
      requiredApprovals: 2,
      threshold: '0.99',
      requester: 'user:default/ada',
    });
    expect(parse(body.manifest)).toMatchObject({
      kind: 'AgentWorkload',
      metadata: { name: 'new-one', namespace: 'demo' },
      spec: { autoApproveThreshold: '0.50' },
    });
    expect(api.store.writes).toEqual([]);
  });

  it('warns of what the cluster lacks, also for steps after the gate, and refuses nothing', async () => {
    await api.stop();
    const objects = new InMemoryObjects();
    const provisioning = { objects, namespaces: [] } as never;
    api = await startApi({ provisioning });
    const { body } = await launch({}, as('ada'), '?dryRun=true');
    expect(body.problems).toEqual([]);
    expect(body.warnings).toContainEqual(
      expect.stringMatching(
        /^The Secret agent-workloads-s3 does not exist\. .*\nkubectl -n demo create secret/,
      ),
    );
    expect((await launch()).status).toBe(201);
  });

  it.each([
    ['1', '1.00'],
    ['0.9', '0.90'],
    ['0,95', '0.95'],
    ['.5', '0.50'],
    ['high', 'high'],
  ])(
    'writes the confidence %s as %s, and no empty list of pages',
    async (autoApproveThreshold, written) => {
      const asked = { autoApproveThreshold, targetUrls: [] };
      const { body } = await launch(asked, as('ada'), '?dryRun=true');
      const { spec } = parse(body.manifest);
      expect(spec.autoApproveThreshold).toBe(written);
      expect(spec).not.toHaveProperty('targetUrls');
    },
  );

  it.each(['', '?dryRun=true'])(
    'refuses while the portal runs nothing in the cluster, and says why %s',
    async query => {
      api.store.writeProblem = "The backend isn't allowed to hold a Lease";
      const { body, status } = await launch({}, as('ada'), query);
      expect(status).toBe(503);
      expect(body.error.message).toBe(
        "The backend isn't allowed to hold a Lease",
      );
      expect(api.store.writes).toEqual([]);
    },
  );

  it.each([
    [undefined, true],
    ['Policy', true],
    ['Manual', false],
  ])(
    'says if the policy can skip several approvers in the mode %s',
    async (mode, isWarned) => {
      const approval = { ...REQUEST.approval, requiredApprovals: 2, mode };
      for (const query of ['?dryRun=true', '']) {
        const { body } = await launch({ approval }, as('ada'), query);
        expect(body.error).toBeUndefined();
        expect(/policy can auto-approve/.test(String(body.warnings))).toBe(
          isWarned,
        );
      }
    },
  );

  it('says if a run can pass without a decision', async () => {
    const template = structuredClone(aTemplate());
    const task = template.spec.templates
      ?.flatMap(({ dag }) => dag?.tasks ?? [])
      .find(({ name }) => name.includes('gate'));
    Object.assign(task ?? {}, { when: '{{workflow.parameters.ask}} == yes' });
    api.store.put(template);
    const { body } = await launch({}, as('ada'), '?dryRun=true');
    expect(body.warnings).toContainEqual(
      expect.stringContaining('the run skips the gate'),
    );
  });

  it('says if a step has a Secret before the gate', async () => {
    const container = { envFrom: [{ secretRef: { name: 'bank' } }] };
    api.store.put(aTemplate({ spec: { templateDefaults: { container } } }));
    const { body } = await launch({}, as('ada'), '?dryRun=true');
    expect(body.warnings).toContainEqual(
      expect.stringContaining('has the Secret bank before anybody approves'),
    );
  });

  it("says that a run's readers can see a value that is named like a secret", async () => {
    const parameters = { api_token: 'x7Qm2Zk9Lw4Rt8Vb', max_token: '500' };
    const { body } = await launch({ parameters }, as('ada'), '?dryRun=true');
    expect(body.warnings).toContainEqual(
      expect.stringMatching(/^api_token .* can read its value/),
    );
    expect(body.warnings.join()).not.toContain('max_token is named');
  });

  it.each([
    [{}, [expect.stringContaining('only 30 minutes')]],
    [{ timeouts: { suspendGate: 1800 } }, undefined],
    [{ fallbackGateSeconds: 1800 }, undefined],
    [{ approval: { ...REQUEST.approval, onTimeout: 'Hold' } }, undefined],
  ])(
    'warns only if gates expire after the default time: %j',
    async (more, warnings) => {
      const { body } = await launch(more).expect(201);
      expect(body.warnings).toEqual(warnings);
    },
  );

  it.each([
    ['approvers', 16],
    ['mustInclude', 4],
  ])('states the limit of the CRD for %s', async (field, limit) => {
    const refs = Array.from(
      { length: limit + 1 },
      (_, n) => `group:default/g${n}`,
    );
    const { text } = await launch({ approval: { [field]: refs } }).expect(400);
    expect(text).toContain(
      `request/body/approval/${field} must NOT have more than ${limit} items`,
    );
  });

  describe('approvers', () => {
    const withApprovers = (...approvers: string[]) => ({
      approval: { approvers },
    });

    it('are named where the catalog does not know them, and others do', async () => {
      const { body } = await launch(
        {
          ...withApprovers('user:default/nobody', 'user:default/grace'),
          timeouts: { suspendGate: 3600 },
        },
        as('ada'),
        '?dryRun=true',
      );
      expect(body.problems).toEqual([]);
      expect(body.warnings).toEqual([
        'user:default/nobody is not in the catalog',
      ]);
    });

    it('are needed: a gate that nobody can approve would reject in the end', async () => {
      const approval = withApprovers('user:default/nobody');
      const preview = await launch(approval, as('ada'), '?dryRun=true');
      expect(preview.body.problems).toEqual([
        {
          field: 'spec.approval.approvers',
          message: expect.stringContaining(
            'user:default/nobody is not in the catalog',
          ),
        },
      ]);
      expect((await launch(approval)).status).toBe(400);
      expect(api.store.writes).toEqual([]);
    });

    it('count as soon as the catalog knows them, whatever it said a moment ago', async () => {
      const asked = jest
        .spyOn(api.catalog, 'getEntitiesByRefs')
        .mockImplementation(async ({ entityRefs }) => ({
          items: entityRefs.map(() => undefined),
        }));
      const preview = await launch({}, as('ada'), '?dryRun=true');
      expect(preview.body.problems).toHaveLength(1);
      asked.mockRestore();
      expect((await launch()).status).toBe(201);
    });

    it('are not asked for where only the policy decides', async () => {
      const approval = { mode: 'Policy', approvers: ['user:default/nobody'] };
      expect((await launch({ approval })).status).toBe(201);
    });
  });

  describe('what the request leaves open', () => {
    const defaults = { mode: 'Manual', threshold: '0.97', onTimeout: 'Hold' };
    const putTemplate = (floor: object = {}) =>
      api.store.put(
        aTemplate({
          metadata: {
            annotations: {
              [ANNOTATIONS.approvalDefaults]: JSON.stringify(defaults),
              [ANNOTATIONS.approvalFloor]: JSON.stringify(floor),
            },
          },
        }),
      );
    const preview = async (body: object) => {
      const answer = await launch(
        { parameters: {}, ...body },
        as('ada'),
        '?dryRun=true',
      );
      expect(answer.body.problems).toEqual([]);
      return answer.body;
    };

    it('warns if a floor replaces the approvers that the caller named', async () => {
      const approvers = ['user:default/grace'];
      putTemplate({ approvers });
      const { terms, warnings } = await preview({
        approval: { approvers: ['group:default/finance'] },
      });
      expect(terms.approvers).toEqual(approvers);
      expect(warnings).toEqual([
        expect.stringMatching(
          /^group:default\/finance won't be asked.*mustInclude$/,
        ),
      ]);
      expect((await preview({ approval: { approvers } })).warnings).toEqual([]);
    });

    it('the pipeline’s defaults say, in the workload itself', async () => {
      putTemplate();
      const { manifest, terms } = await preview({});
      expect(terms).toMatchObject(defaults);
      expect(parse(manifest).spec).toMatchObject({
        autoApproveThreshold: '0.97',
        approval: { mode: 'Manual', onTimeout: 'Hold' },
      });
    });

    it('is all that they say', async () => {
      putTemplate();
      const { terms } = await preview({
        autoApproveThreshold: '0.96',
        approval: { onTimeout: 'Reject' },
      });
      expect(terms).toMatchObject({
        mode: 'Manual',
        threshold: '0.96',
        onTimeout: 'Reject',
      });
    });

    it('floors decide in the end', async () => {
      putTemplate({ onTimeout: 'Reject' });
      const { terms } = await preview({});
      expect(terms).toMatchObject({ ...defaults, onTimeout: 'Reject' });
    });

    it('is shown with the pipeline', async () => {
      putTemplate({ requiredApprovals: 2 });
      const { body } = await request(api.server)
        .get('/api/agent-workloads/pipelines')
        .set('Authorization', as('ada'));
      expect(body.items[0].terms).toEqual({
        ...defaults,
        requiredApprovals: 2,
        allowSelfApproval: false,
        opaPolicy: 'strict',
        approvers: ['group:default/risk'],
      });
    });
  });

  it.each([
    {
      why: 'an unknown pipeline',
      body: { pipeline: { name: 'nothing' } },
      field: 'spec.orchestration.workflowTemplateRef',
    },
    {
      why: 'a platform parameter',
      body: { parameters: { agent_image: 'evil' } },
      field: 'spec.orchestration.parameters.agent_image',
    },
    {
      why: 'a job id that leaves its folder',
      body: { jobId: '../../../etc' },
      field: 'spec.jobId',
    },
    {
      why: 'a URL with an encoded traversal',
      body: { targetUrls: ['https://shop.example/%2e%2e/x'] },
      field: 'spec.targetUrls[0]',
    },
    {
      why: "somebody else's bucket",
      body: { targetBucket: 'other-bucket' },
      field: 'spec.targetBucket',
    },
    {
      why: 'an escalation to nobody',
      body: { approval: { onTimeout: 'Escalate' } },
      field: 'spec.approval.escalateTo',
    },
    { why: 'a bad name', body: { name: 'Bad_Name' }, field: 'name' },
  ])('names the problem of $why, before and at the launch', async row => {
    const preview = await launch(row.body, as('ada'), '?dryRun=true');
    expect(preview.body.problems).toEqual(
      expect.arrayContaining([expect.objectContaining({ field: row.field })]),
    );
    const { body, status } = await launch(row.body);
    expect(status).toBe(400);
    expect(body.error.message).toContain(row.field);
    expect(api.store.writes).toEqual([]);
  });

  it('says that a name is taken', async () => {
    await launch();
    expect((await launch()).status).toBe(409);
    const { body } = await launch({}, as('ada'), '?dryRun=true');
    expect(body.problems).toEqual([
      {
        field: 'name',
        message: expect.stringContaining('Choose another name'),
      },
    ]);
  });

  it.each([
    { why: 'no token', who: mockCredentials.none.header(), status: 401 },
    { why: 'a service', who: mockCredentials.service.header(), status: 403 },
    {
      why: "somebody else's group as owner",
      who: as('grace'),
      status: 403,
    },
    {
      why: 'a namespace that is not watched',
      who: as('ada'),
      body: { namespace: 'kube-system' },
      status: 400,
    },
    {
      why: 'a cluster that is not known',
      who: as('ada'),
      body: { cluster: 'other' },
      status: 404,
    },
    {
      why: 'a requester of its own choice',
      who: as('ada'),
      body: { requester: 'user:default/grace' },
      status: 400,
    },
    {
      why: 'no objective',
      who: as('ada'),
      body: { objective: '' },
      status: 400,
    },
    {
      why: '51 URLs',
      who: as('ada'),
      body: { targetUrls: Array(51).fill('https://shop.example/') },
      status: 400,
    },
  ])('refuses $why with $status', async ({ who, body = {}, status }) => {
    expect((await launch(body, who)).status).toBe(status);
    expect(api.store.writes).toEqual([]);
  });

  it('needs the permission', async () => {
    api.decisions['agentworkload.create'] = DENY;
    expect((await launch()).status).toBe(403);
    expect((await launch({}, as('ada'), '?dryRun=true')).status).toBe(403);
    expect(api.failedEvents).toEqual(['workload-launch']);
  });

  it('takes a person through a service: the scaffolder launches on their behalf', async () => {
    const token = mockCredentials.user.token('user:default/ada', {
      actor: { subject: 'plugin:scaffolder' },
    });
    const { body, status } = await launch({}, `Bearer ${token}`);
    expect(status).toBe(201);
    expect(body.requester).toBe('user:default/ada');
  });

  it('needs an environment', async () => {
    const environment = anEnvironment();
    api.store.put({ ...environment, data: { bucket: 'artifacts' } });
    const { body } = await launch({}, as('ada'), '?dryRun=true');
    expect(body.problems[0].message).toContain('lacks agent_image');
  });
});
