import type { AttemptRecord } from '../../storage/history/History';
import {
  aWorkload,
  type InMemoryClusterStore,
  NODE_IDS,
} from '../../../testUtils';

/** An archived attempt of a workload that ada launched and that is gone from the cluster. */
export const anArchivedAttempt = ({
  clusterUid,
  name: cluster,
}: InMemoryClusterStore): AttemptRecord => ({
  clusterUid,
  workloadUid: 'gone-uid',
  attempt: 1,
  cluster,
  namespace: 'demo',
  name: 'gone',
  owner: 'group:default/market-research',
  requester: 'user:default/ada',
  pipeline: { name: 'visual-analysis-template', kind: 'WorkflowTemplate' },
  phase: 'Completed',
  ended: true,
  createdAt: '2026-11-20T12:00:00Z',
  startedAt: '2026-11-20T12:01:00Z',
  finishedAt: '2026-11-20T12:30:00Z',
  jobId: 'gone',
  prefix: 'runs',
  bucket: 'artifacts',
  workflow: { name: 'gone-1', uid: 'gone-workflow' },
  spec: aWorkload().spec,
  status: { phase: 'Completed', attempt: 1 },
  nodes: [
    {
      id: NODE_IDS.dom,
      name: 'gone-1.dom',
      displayName: 'dom',
      type: 'Pod',
      phase: 'Succeeded',
      children: [],
    },
  ],
  artifacts: [],
});
