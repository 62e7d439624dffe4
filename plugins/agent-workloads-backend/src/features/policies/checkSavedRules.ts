import type { PipelineId } from '../../core/domain/rules/autoApprovalUsage';
import type { RuleOrigins } from '../../core/domain/rules/origins';
import { getErrorMessage } from '../../core/domain/text';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import { approvesRejectedCommand } from './domain/approvesRejectedCommand';
import { loadDecisions, MAX_GATES } from './ruleHistory';
import type { PolicyServices } from './authorizePipelineRead';

/**
 * Flags the rules of earlier versions that approve a command which people mostly rejected. The result is stored with
 * each rule's origin, so the history is replayed once.
 */
export async function checkSavedRules(
  { db, rego, gateEvaluations }: PolicyServices,
  id: PipelineId,
  signal: AbortSignal,
): Promise<void> {
  const { clusterUid, namespace, pipeline } = id;
  const row = await db('policy_changes')
    .where({ cluster_uid: clusterUid, namespace, pipeline })
    .orderBy('id', 'desc')
    .first('id', 'policy', 'rules');
  const origins: RuleOrigins = JSON.parse(row?.rules ?? '{}');
  const unchecked = Object.entries(origins).filter(
    ([, { since, commandCheck }]) => since && !commandCheck,
  );
  if (unchecked.length === 0) return;
  const { kinds } = await loadDecisions({
    rego,
    signal,
    isReadable: () => true,
    policy: { name: getPolicyFileNames(pipeline).text, text: row.policy },
    // What a rule matches doesn't depend on the platform's limits.
    team: { origins, frame: { reasons: [] }, allowUnknownRequester: false },
    listGates: () => gateEvaluations.listRecent(clusterUid, id, MAX_GATES),
  }).catch(error => {
    throw new Error(
      `Couldn't check whether the rules approve a command that people rejected: ${getErrorMessage(
        error,
      )}`,
    );
  });
  const checked: RuleOrigins = Object.fromEntries(
    unchecked.map(([name, origin]) => [
      name,
      [...kinds.values()].some(one =>
        approvesRejectedCommand(name, one.decided),
      )
        ? { ...origin, commandCheck: 'failed', isReviewed: false }
        : { ...origin, commandCheck: 'passed' },
    ]),
  );
  // If somebody has saved the policy meanwhile, the next call checks that version.
  await db('policy_changes')
    .where({ id: row.id })
    .update({ rules: JSON.stringify({ ...origins, ...checked }) });
}
