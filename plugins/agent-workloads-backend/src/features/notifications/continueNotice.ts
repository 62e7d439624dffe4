import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { digestOf } from '../../core/domain/digest';
import {
  currentItem,
  type WorkItem,
} from '../../core/domain/portalActions/work';
import type { AttemptRecord } from '../../core/storage/history/History';
import { linkTo, scopeOf, titled, TOPICS, type Notice } from './notices';

/** Says that approved actions wait for an approver. The reason can have words of an agent, so only the page shows it. */
export function continueNotice(
  run: AttemptRecord,
  gate: WorkloadGate,
  items: readonly WorkItem[],
): Notice | undefined {
  const item = currentItem(items);
  if (item?.state !== 'waiting') return undefined;
  const count = items.filter(({ state }) => state === 'waiting').length;
  return {
    scope: scopeOf('continue', gate.workflowUid, gate.nodeId),
    content: digestOf([item.place, item.by, item.claim ?? '']).slice(-16),
    payload: () => ({
      link: linkTo(run, gate),
      topic: TOPICS.waiting,
      severity: 'high',
      title: titled('Approved, but not done', run, gate),
      description: `${
        count === 1 ? '1 action waits' : `${count} actions wait`
      } until an approver selects Continue. The page of the gate says why.`,
    }),
  };
}
