import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { text } from 'node:stream/consumers';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../core/domain/argo/types';
import type { IsolationProof } from '../../core/domain/pipeline/network/isolation';
import { getErrorMessage } from '../../core/domain/text';
import { findEnvironment } from '../../core/kube/templates';
import type { TrialRecord } from '../../core/storage/TrialStore';
import type { NetworkServices } from './services';
import { TRIAL_TEMPLATE } from '../provisioning';
import {
  assessTrial,
  failedCheck,
  STORAGE,
  type TrialOutcome,
} from './assessTrial';
import { deleteTrialWorkflow } from './deleteTrialWorkflow';
import { digestSettings } from './digestSettings';
import type { EnvironmentNetwork } from './readEnvironmentNetwork';

const FINISHES = 'The trial run finishes';
const READ_TIMEOUT_MS = 10_000;

export type TrialTarget = Pick<
  EnvironmentNetwork,
  'store' | 'namespace' | 'namespaceUid'
>;

/** Each trial overwrites the file with the uid of its Workflow. */
async function checkTrialFile(
  { artifactStores }: NetworkServices,
  { store, namespace }: TrialTarget,
  workflowUid: string,
): Promise<SetupLine> {
  const what = 'Backstage reads the files of steps';
  const fail = (cause: string) =>
    failedCheck(
      what,
      `${cause}. Gates can't open until agentWorkloads.artifacts in app-config leads to this environment's store`,
    );
  const files = artifactStores.forNamespace(store, namespace);
  const bucket = findEnvironment(store, namespace)?.data?.bucket ?? '';
  if (!files) return fail('No S3 store is configured');
  try {
    const { body, contentLength } = await files.read(
      { bucket, key: `${TRIAL_TEMPLATE}/${namespace}/executor.txt` },
      { signal: AbortSignal.timeout(READ_TIMEOUT_MS) },
    );
    const isSame =
      contentLength === workflowUid.length &&
      (await text(body)) === workflowUid;
    body.destroy();
    return isSame
      ? { what, healthy: true }
      : fail("The file in the bucket isn't the one that the step wrote");
  } catch (error) {
    return fail(getErrorMessage(error).replace(/\.$/, ''));
  }
}

async function observeTrial(
  services: NetworkServices,
  target: TrialTarget,
  { startedAt, running }: TrialRecord,
  workflow: Workflow | undefined,
): Promise<TrialOutcome | undefined> {
  const { store, namespace } = target;
  if (!workflow || workflow.metadata.uid !== running?.workflow.uid)
    return {
      checks: [failedCheck(FINISHES, 'Its Workflow was deleted. Test again')],
    };
  const admission = await services.admit({
    operation: 'launch',
    target: { cluster: store.name, namespace, pipeline: TRIAL_TEMPLATE },
    cached: true,
  });
  if (admission.result === 'refuse')
    return {
      checks: [
        failedCheck(
          FINISHES,
          `${PHRASES.trialStopped}. Test again after the release`,
        ),
      ],
    };
  const pods = await store.network.listWorkflowPods(workflow.metadata);
  const pending = pods
    .filter(({ status }) => status?.phase === 'Pending')
    .map(({ metadata: { name } }) => ({ kind: 'Pod', name }));
  const outcome = assessTrial({
    workflow,
    pods,
    events:
      pending.length > 0
        ? await store.listEvents(
            namespace,
            pending,
            AbortSignal.timeout(READ_TIMEOUT_MS),
          )
        : [],
    steps: running.steps,
    ageMs: services.clock.now().getTime() - Date.parse(startedAt),
  });
  if (!outcome?.checks.some(({ what, healthy }) => what === STORAGE && healthy))
    return outcome;
  const file = await checkTrialFile(services, target, workflow.metadata.uid);
  return { ...outcome, checks: [...outcome.checks, file] };
}

function updateProof(
  { proof, running }: TrialRecord,
  { isEnforced }: TrialOutcome,
  since: string | undefined,
): IsolationProof | undefined {
  if (isEnforced === false) return undefined;
  const rulesDigest = running?.rulesDigest;
  return isEnforced &&
    since &&
    rulesDigest &&
    rulesDigest !== proof?.rulesDigest
    ? { rulesDigest, since }
    : proof;
}

/** Returns the latest trial, after recording its outcome if it has just ended. Any replica can call it at any time. */
export async function refreshTrial(
  services: NetworkServices,
  target: TrialTarget,
): Promise<TrialRecord | undefined> {
  const { store, namespace, namespaceUid } = target;
  const record = await services.trials.get(namespaceUid);
  if (!record?.running) return record;
  const { name, uid } = record.running.workflow;
  const workflow = await store.readWorkflow({ namespace, name });
  const outcome = await observeTrial(services, target, record, workflow);
  if (!outcome) return record;
  const ended = {
    cluster: store.name,
    namespace,
    version: record.version + 1,
    startedAt: record.startedAt,
    checks: outcome.checks,
    // At the start, the cache may still lack the update that the trial tests.
    settingsDigest: digestSettings(target),
    proof: updateProof(record, outcome, workflow?.metadata.creationTimestamp),
    testedKeys: outcome.checks.every(({ healthy }) => healthy)
      ? record.running.platformKeys
      : record.testedKeys,
  };
  if (!(await services.trials.save(namespaceUid, ended)))
    return services.trials.get(namespaceUid);
  if (workflow) await deleteTrialWorkflow(services, target, { name, uid });
  return ended;
}
