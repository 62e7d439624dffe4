import { createHash } from 'node:crypto';
import {
  ANNOTATIONS,
  ARGO_API_VERSION,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../../core/domain/argo/types';
import { toKubeTimestamp } from '../../../core/domain/time';
import { InMemoryArtifactStore } from '../../../core/wiring/__testUtils__/InMemoryArtifactStore';
import {
  anEnvironment,
  aTemplate,
  FakeClock,
  InMemoryClusterStore,
} from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import {
  aDagSpec,
  advanceWorkflow,
  type Task,
} from '../../../testUtils/advanceWorkflow';

export const APPROVERS = ['group:default/risk'];
export const ACTIONS = [{ id: 'refund', title: 'Refund the order' }];
export const CONNECTED = {
  namespace: 'team',
  owner: 'group:default/platform',
  approvers: APPROVERS,
  unknownRequester: 'allow' as const,
};

const EVIDENCE = 'The parcel was damaged';
const EVIDENCE_SHA256 = createHash('sha256').update(EVIDENCE).digest('hex');
const ONLY_GATE: Task[] = [{ name: 'gate', gate: true }];
const AGENT: Task[] = [
  { name: 'propose', proposes: true, hasEvidence: true },
  { name: 'gate', gate: true, after: ['propose'] },
  { name: 'apply', after: ['gate'] },
];

/** An environment with its bucket, a connected namespace, Argo and the garbage collector. It keeps nothing of a removed run. */
export class SimulatedCluster {
  readonly clock = new FakeClock();
  readonly bucket = new InMemoryArtifactStore();
  readonly store = new InMemoryClusterStore({
    namespaces: ['demo', CONNECTED.namespace],
    now: () => this.clock.now(),
  });

  constructor() {
    const { store } = this;
    store.connections.set(CONNECTED.namespace, aConnectedNamespace(CONNECTED));
    store.put(anEnvironment());
    store.put(
      aTemplate({
        metadata: { name: 'agent', annotations: {} },
        spec: { ...aDagSpec(AGENT), arguments: { parameters: [] } },
      }),
    );
    store.put(
      aTemplate({
        metadata: {
          name: 'approvals',
          uid: 'template-uid-2',
          annotations: {
            [ANNOTATIONS.userParameters]: 'portal_request',
            [ANNOTATIONS.endsAtGate]: 'true',
          },
        },
        spec: {
          ...aDagSpec(ONLY_GATE),
          arguments: { parameters: [{ name: 'portal_request', value: '' }] },
        },
      }),
    );
    store.workloads.onChange(({ metadata: { name, uid } }, isDeleted) => {
      if (!isDeleted) return;
      for (const { metadata } of store.workflows.list())
        if (metadata.ownerReferences?.[0]?.uid === uid)
          store.remove('Workflow', metadata);
      for (const file of store.files.keys())
        if (file.startsWith(`${name}-`)) store.files.delete(file);
      for (const key of this.bucket.objects.keys())
        if (key.includes(`/${uid}/`)) this.bucket.objects.delete(key);
    });
  }

  /** What the backend has created, and is still there. */
  countObjects(): Record<'workloads' | 'workflows' | 'configMaps', number> {
    const { workloads, workflows, files } = this.store;
    return {
      workloads: workloads.list().length,
      workflows: workflows.list().length,
      configMaps: files.size,
    };
  }

  /** `argo submit` in the connected namespace. */
  submit(name: string): void {
    this.store.put<Workflow>({
      apiVersion: ARGO_API_VERSION,
      kind: 'Workflow',
      metadata: {
        name,
        namespace: CONNECTED.namespace,
        uid: `uid-${name}`,
        resourceVersion: '',
        creationTimestamp: toKubeTimestamp(this.clock.now()),
      },
      spec: aDagSpec(ONLY_GATE),
    });
  }

  /** Takes every Workflow to its gate or its end. */
  runArgo(): void {
    const { store, bucket } = this;
    for (const cache of [store.workflows, store.externalWorkflows])
      for (const workflow of cache.list())
        if (!workflow.status?.finishedAt) this.#advance(workflow);
    for (const log of [store.writes, store.events, bucket.reads])
      log.length = 0;
  }

  #advance(workflow: Workflow): void {
    const { store, bucket, clock } = this;
    const { namespace, uid, ownerReferences: [owner] = [] } = workflow.metadata;
    const name = workflow.spec.workflowTemplateRef?.name ?? '';
    const next = advanceWorkflow(workflow, {
      tasks: name === 'agent' ? AGENT : ONLY_GATE,
      spec: store.templates.get({ namespace, name })?.spec ?? workflow.spec,
      now: toKubeTimestamp(clock.now()),
      ends: {},
      proposalKey(step) {
        const folder = `runs/${namespace}/${owner?.uid}/${owner?.name}/${uid}/${step}`;
        const actions = ACTIONS.map(action => ({
          ...action,
          evidence: { file: 'order.txt', sha256: EVIDENCE_SHA256 },
        }));
        if (step === 'propose') {
          const proposal = JSON.stringify({ actions });
          bucket.put('artifacts', `${folder}/proposal.json`, proposal);
          bucket.put('artifacts', `${folder}/evidence/order.txt`, EVIDENCE);
        }
        return `${folder}/proposal.json`;
      },
    });
    if (JSON.stringify(next) !== JSON.stringify(workflow)) store.put(next);
  }
}
