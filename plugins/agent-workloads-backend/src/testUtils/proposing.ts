import { Readable } from 'node:stream';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Workflow } from '../core/domain/argo/types';
import { aTemplate, NODE_IDS } from './index';
import { aCluster, launched, RUN } from './reconcilerHarness';

const volumes = [
  {
    name: 'agent-in',
    projected: {
      sources: ['request', 'approved', 'previous', 'results'].map(name => ({
        configMap: { name: `{{workflow.name}}-${name}`, optional: true },
      })),
    },
  },
];
export const ACTIONS = [
  {
    id: 'T-1',
    kind: 'refund',
    title: 'Refund {{20}} €',
    parameters: { amount: 20 },
  },
  { id: 'T-2', title: 'Refund 900 €', destructive: true, confidence: 0.8 },
];
export const DOM: string[] = [NODE_IDS.dom];
export const PROPOSAL = { confidence: 0.96, actions: ACTIONS };

/** A run whose step `dom` wrote this text to `proposal.json`. */
export async function proposing(
  text: string | Buffer,
  steps = DOM,
  requiredApprovals = 1,
  options: {
    mode?: 'Manual' | 'PolicyThenManual';
  } & Parameters<typeof aCluster>[0] = {},
) {
  const asked: PolicyInput[] = [];
  const says: Partial<PolicyVerdict> & {
    nothing?: boolean;
    denies?: (action: PolicyInput['actions'][number]) => boolean;
  } = {};
  const cluster = aCluster({
    ...options,
    policy: {
      engine: 'test',
      async evaluate(input) {
        asked.push(input);
        if (says.nothing) throw new Error('no answer');
        const reasons = [{ code: 'much', message: 'Too much.' }];
        const denied = input.actions
          .filter(action => says.denies?.(action))
          .map(({ id }) => ({ id, verdict: 'deny' as const, reasons }));
        return {
          verdict: says.verdict ?? 'review',
          reasons: [],
          actions: says.actions ?? denied,
        };
      },
    },
  });
  const stored: Record<'proposal' | 'result', string | Buffer> & {
    reads: number;
    /** Proposals of earlier attempts, by the uid of their Workflow. */
    earlier: Map<string, string | Buffer>;
  } = { proposal: text, result: '', reads: 0, earlier: new Map() };
  cluster.artifacts.store = {
    list: async () => [],
    async read({ key }) {
      stored.reads += 1;
      const name = /(proposal|result)\.json$/.exec(key)?.[1];
      const [uid = ''] = key.split('/').slice(4);
      const found =
        (name === 'proposal' ? stored.earlier.get(uid) : undefined) ??
        (name ? stored[name as 'proposal' | 'result'] : '{}');
      const body = Readable.from([found]);
      return { body, contentLength: found.length, totalLength: found.length };
    },
  };
  const template = cluster.store.put(aTemplate({ spec: { volumes } }));
  const approvers = ['group:default/risk'];
  const { mode = 'Manual' } = options;
  const approval = { mode, approvers, requiredApprovals };
  cluster.store.put(launched({ spec: { approval } }));
  await cluster.settle();
  /** Argo's status, with the files that steps have stored. */
  const write = (
    stage: Parameters<typeof cluster.argo>[0],
    files: ReadonlyArray<readonly [nodeId: string, name: string]>,
    ref = RUN,
    /** Why the last step died. */
    died?: string,
  ) => {
    const run = cluster.argo(stage, ref);
    const nodes = { ...run.status?.nodes };
    for (const [id, name] of files) {
      const node = nodes[id];
      if (!node) throw new Error(`no step ${id}`);
      const key = `runs/demo/workload-uid-1/competitors/${run.metadata.uid}/${id}/${name}.json`;
      nodes[id] = { ...node, outputs: { artifacts: [{ name, s3: { key } }] } };
    }
    const last = nodes[NODE_IDS.synthesis];
    if (died && last)
      nodes[last.id] = { ...last, phase: 'Error', message: died };
    const storedWorkflowTemplateSpec = template.spec;
    const status = {
      ...run.status,
      ...(died && { phase: 'Failed' as const }),
      nodes,
      storedWorkflowTemplateSpec,
    };
    cluster.store.put<Workflow>({ ...run, status });
  };
  write(
    'waiting',
    steps.map(id => [id, 'proposal']),
  );
  await cluster.settle();
  return { ...cluster, asked, stored, says, write };
}
