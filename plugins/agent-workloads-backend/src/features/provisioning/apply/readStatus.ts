import type {
  ObjectKey,
  ObjectReadiness,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import type { Clock } from '../../../core/runtime/Clock';
import { resolveObjectKinds, type ValidationContext } from './buildApplyPlan';
import { diagnoseNotReady, getPodSelector } from './diagnoseNotReady';
import { findAdmissionRefusal } from './findAdmissionRefusal';
import { findMissingPullSecrets } from './findMissingPullSecrets';
import {
  findMissingSecrets,
  formatCheckResult,
  indexSecretKeys,
  listRequiredSecrets,
} from './findMissingSecrets';
import { isPullFailing } from './findPodBlocker';
import { findStorageProblem } from './findStorageProblem';
import { tryKubeCall } from './kubeFailures';
import { computeReadiness, type Readiness } from './readiness';

type StatusOptions = ValidationContext & { clock: Clock };

/** Some tools create Secrets shortly after the objects that need them. After this period, a person must step in. */
const MISSING_SECRET_GRACE_MS = 60_000;

/** The most objects per response for which pods and events are read. */
const MAX_EXPLAINED = 10;

/** Whether applied objects are ready, and why not. */
export async function readStatus(
  options: StatusOptions,
  keys: readonly ObjectKey[],
): Promise<ObjectReadiness[]> {
  const { objects } = options;
  const results: ObjectReadiness[] = [];
  let explained = 0;
  for (const { key, kind } of await resolveObjectKinds(keys, options)) {
    const reading = await tryKubeCall(() => objects.read(kind, key));
    if ('failure' in reading) {
      const { message } = reading.failure;
      results.push({ ...key, state: 'Waiting', message });
      continue;
    }
    const readiness = computeReadiness(reading.value);
    const diagnosis =
      reading.value && readiness.state !== 'Ready' && explained < MAX_EXPLAINED
        ? await explainNotReady(options, reading.value)
        : undefined;
    if (diagnosis) explained += 1;
    const message = [readiness.message, diagnosis?.message]
      .filter(Boolean)
      .join(': ');
    const { state } = { ...readiness, ...diagnosis };
    results.push({ ...key, state, ...(message && { message }) });
  }
  return results;
}

/** Best effort: gives no reason if the account may not read pods or events. */
async function explainNotReady(
  options: StatusOptions,
  object: KubeObject,
): Promise<Partial<Readiness> | undefined> {
  const { namespace = '', uid } = object.metadata;
  const labelSelector = getPodSelector(object);
  if (!labelSelector) return undefined;
  const { objects } = options;
  const reading = await tryKubeCall(async () => ({
    pods: await objects.list(KINDS.pods, { namespace, labelSelector }),
    warnings: await objects.list(KINDS.events, {
      namespace,
      fieldSelector: `involvedObject.uid=${uid},type=Warning`,
    }),
    secrets: indexSecretKeys(await objects.list(KINDS.secrets, { namespace })),
  }));
  if ('failure' in reading) return undefined;
  const { pods, warnings, secrets } = reading.value;
  const now = options.clock.now();
  const refusal = findAdmissionRefusal(object, reading.value, now);
  if (refusal) return { state: 'Failed', message: refusal };
  const missing = findMissingSecrets(
    { namespace, secrets },
    listRequiredSecrets(object),
  );
  // A public or cached image needs no pull Secret.
  if (pods.some(({ status = {} }) => isPullFailing(status)))
    missing.push(...findMissingPullSecrets({ namespace, secrets }, [object]));
  if (missing.length === 0) {
    const message = [
      diagnoseNotReady(pods, warnings),
      await findStorageProblem(objects, object),
    ]
      .filter(Boolean)
      .join('. ');
    return message ? { message } : undefined;
  }
  const since = Math.max(
    ...pods.map(({ metadata }) => Date.parse(metadata.creationTimestamp)),
  );
  const isLate = now.getTime() - since > MISSING_SECRET_GRACE_MS;
  return {
    message: missing.map(formatCheckResult).join('\n'),
    ...(pods.length > 0 && isLate && { state: 'Failed' }),
  };
}
