import {
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../kubernetes/TestCluster';
import type { PortalTarget } from './PortalTarget';
import { IMAGE } from '../argo/specs';

const CLUSTER = 'test';
const TIMEOUT_MS = 120_000;
/** A step says within this time why it can't start. */
const SOON_MS = 15_000;
const OWNER = 'group:default/risk';
const GADGET = 'example.com/gadget';

/** What is wrong with the only step of a pipeline, and what people read about it. */
const CASES = {
  image: {
    template: { container: { image: 'localhost:1/missing:1' } },
    says: /the image localhost:1\/missing:1/i,
  },
  secret: {
    template: {
      volumes: [{ name: 'key', secret: { secretName: 'missing' } }],
      container: { volumeMounts: [{ name: 'key', mountPath: '/key' }] },
    },
    says: /The Secret missing does not exist/,
  },
  quota: {
    template: { container: { resources: { limits: { [GADGET]: '2' } } } },
    says: /The quota gadgets has no room: .*gadget=2/,
  },
  node: {
    template: { nodeSelector: { 'example.com/place': 'nowhere' } },
    says: /The pod can't be scheduled: the node selector/,
  },
  account: {
    template: { serviceAccountName: 'missing' },
    says: /The ServiceAccount missing does not exist/,
  },
} as const;

type Notification = Parameters<
  PortalTarget['services']['notifications']['send']
>[0];

export type BlockedCase = keyof typeof CASES;

function pipelineOf(name: BlockedCase): object {
  const step: { container?: object; [field: string]: unknown } =
    CASES[name].template;
  const { container, ...template } = step;
  const parameters = ['job_id', 'objective', 'target_urls'];
  return {
    apiVersion: ARGO_API_VERSION,
    kind: 'WorkflowTemplate',
    metadata: { name, labels: { [LABELS.pipeline]: 'true' } },
    spec: {
      entrypoint: 'main',
      securityContext: { runAsNonRoot: true, runAsUser: 65532 },
      arguments: { parameters: parameters.map(one => ({ name: one })) },
      templates: [
        { name: 'main', dag: { tasks: [{ name: 'work', template: 'work' }] } },
        {
          name: 'work',
          ...template,
          container: { image: IMAGE, command: ['true'], ...container },
        },
      ],
    },
  };
}

const workloadOf = (name: BlockedCase) => ({
  apiVersion: 'agent-workloads.io/v1alpha1',
  kind: 'AgentWorkload',
  metadata: { name },
  spec: {
    objective: `Start ${name}`,
    owner: OWNER,
    targetUrls: ['https://shop.example/'],
    orchestration: { workflowTemplateRef: { name } },
  },
});

const QUOTA = {
  metadata: { name: 'gadgets' },
  spec: { hard: { [`requests.${GADGET}`]: '1' } },
};

/** The API says why steps can't start: on the step, and in the list of workloads. */
export function describeBlockedSteps(
  title: string,
  cases: readonly BlockedCase[],
  open: () => Promise<PortalTarget>,
): void {
  describe(title, () => {
    let target: PortalTarget;
    const sent: Notification[] = [];
    const refOf = (name: BlockedCase) => ({
      cluster: CLUSTER,
      namespace: target.namespace,
      name,
    });
    const stepOf = async (name: BlockedCase) => {
      const { nodes } = await target.api.getAttempt(refOf(name), 1);
      return nodes.find(({ displayName }) => displayName === 'work');
    };
    const create = (path: string, body: object) =>
      target.admin.request({ method: 'POST', path, body });

    beforeAll(async () => {
      target = await open();
      target.services.notifications.send = async notification => {
        sent.push(notification);
      };
      const { namespace, connection } = target;
      const core = `/api/v1/namespaces/${namespace}`;
      if (cases.includes('quota'))
        await create(`${core}/resourcequotas`, QUOTA);
      const argo = `/apis/argoproj.io/v1alpha1/namespaces/${namespace}`;
      for (const name of cases)
        await create(`${argo}/workflowtemplates`, pipelineOf(name));
      await eventually('the portal knows the pipelines', async () => {
        const known = connection.store.templates.list(namespace);
        return known.length === cases.length || undefined;
      });
    }, TIMEOUT_MS);

    // Only a running portal removes the archive finalizers, which block the deletion of the namespace.
    afterAll(async () => {
      const { admin, connection, namespace } = target;
      await admin.request({
        method: 'DELETE',
        path: `/apis/agent-workloads.io/v1alpha1/namespaces/${namespace}/agentworkloads`,
      });
      const { workloads, workflows } = connection.store;
      await eventually(
        'the portal has released all runs',
        async () =>
          workloads.list(namespace).length +
            workflows.list(namespace).length ===
            0 || undefined,
        TIMEOUT_MS,
      );
      await target.stop();
    }, TIMEOUT_MS);

    it.each(cases)(
      'says within 15 seconds what is wrong: %s',
      async name => {
        const { namespace } = target;
        const own = `/apis/agent-workloads.io/v1alpha1/namespaces/${namespace}`;
        await create(`${own}/agentworkloads`, workloadOf(name));
        await eventually('Argo has seen the step', async () => {
          const step = await stepOf(name).catch(() => undefined);
          return (step && step.phase !== 'NotStarted') || undefined;
        });
        const { says } = CASES[name];
        const told = await eventually(
          'the step and the list say why',
          async () => {
            const step = await stepOf(name);
            const { items } = await target.api.listWorkloads({});
            const row = items.find(item => item.name === name);
            const text = row?.blocked ?? row?.message ?? '';
            const why = step?.blocked?.message ?? step?.message;
            return says.test(text) && why && says.test(why) ? why : undefined;
          },
          SOON_MS,
        );
        expect(told).toMatch(says);
      },
      TIMEOUT_MS,
    );

    it(
      'notifies the owner once of the missing Secret, and not of what may pass',
      async () => {
        const listSent = (name: BlockedCase) =>
          sent.filter(each => each.title.endsWith(`Start ${name}`));
        await eventually(
          'the owner is told',
          async () => listSent('secret')[0],
        );
        expect(listSent('secret')).toMatchObject([
          {
            to: [OWNER],
            description: expect.stringMatching(CASES.secret.says),
          },
        ]);
        expect(listSent('node')).toEqual([]);
      },
      TIMEOUT_MS,
    );

    it(
      'tells after the end what happened',
      async () => {
        const [name = 'image'] = cases;
        const { namespace, admin, connection } = target;
        await admin.request({
          method: 'PATCH',
          path: `/apis/agent-workloads.io/v1alpha1/namespaces/${namespace}/agentworkloads/${name}`,
          contentType: 'application/merge-patch+json',
          body: { spec: { shutdown: 'Terminate' } },
        });
        await eventually(
          'the run has ended',
          async () =>
            connection.store.workloads.get({ namespace, name })?.status
              ?.phase === 'Failed' || undefined,
          TIMEOUT_MS,
        );
        const events = await eventually('its end is an event', async () => {
          const found = await target.api.listEvents(refOf(name), 1);
          return found.some(({ message }) =>
            /^Attempt 1: .*Terminate/.test(message),
          )
            ? found
            : undefined;
        });
        const times = events.map(({ at }) => at);
        expect(times).toEqual([...times].sort().reverse());
      },
      TIMEOUT_MS,
    );
  });
}
