import { hasLoopItem, maskLoopItems } from '../../domain/run/masking/loopItems';
import { listStepValues } from '../../domain/run/masking/runSecrets';
import type { RunParameter } from '../../domain/run/runParameters';
import type { ClusterStore } from '../../kube/ClusterStore';
import { findEnvironment } from '../../kube/templates';
import type { ReadServices } from './services';
import type { AttemptSnapshot } from './AttemptReader';
import { createRunLogMask, createRunMask } from '../masking/createRunMask';
import { LogMask } from '../masking/LogMask';
import type { GateMasks } from '../masking/maskGate';
import {
  createTextMask,
  toAnswerMask,
  type TextMask,
} from '../masking/maskValues';

type SecretSource = Pick<ReadServices, 'getSecrets' | 'clusters'>;

/** The mask for the values and texts of an attempt of any kind. */
export async function getAttemptMask(
  services: SecretSource,
  attempt: AttemptSnapshot,
): Promise<TextMask> {
  const secrets = await services.getSecrets(attempt.resource);
  return isConnectedAttempt(services, attempt)
    ? createRunMask(secrets, listValues(attempt))
    : createTextMask(secrets);
}

/** The same for a stream. */
export async function getLogMask(
  services: SecretSource,
  attempt: AttemptSnapshot,
): Promise<LogMask> {
  const secrets = await services.getSecrets(attempt.resource);
  return isConnectedAttempt(services, attempt)
    ? createRunLogMask(secrets, listValues(attempt))
    : new LogMask(secrets);
}

/** Returns the masks of each gate, by its node ID. */
export async function getGateMasks(
  services: SecretSource,
  attempt: AttemptSnapshot,
): Promise<(nodeId: string) => GateMasks> {
  const mask = await getAttemptMask(services, attempt);
  return nodeId => {
    const node = attempt.view.nodes.find(({ id }) => id === nodeId);
    return { mask, answerMask: toAnswerMask(mask, node?.suspend) };
  };
}

/** Masks the loop items in the `step` of each entry, like the names in the attempt's graph. */
export async function withMaskedSteps<T extends { step: string }>(
  services: SecretSource,
  attempt: AttemptSnapshot,
  entries: T[],
): Promise<T[]> {
  if (
    !isConnectedAttempt(services, attempt) ||
    !entries.some(({ step }) => hasLoopItem(step))
  )
    return entries;
  const mask = await getAttemptMask(services, attempt);
  return entries.map(entry => ({
    ...entry,
    step: maskLoopItems(entry.step, mask),
  }));
}

/** For schedules and attempts that haven't started, which have no kind yet. Stays true after disconnecting. */
export function isOutsideEnvironment(
  store: ClusterStore | undefined,
  namespace: string,
): boolean {
  return !store || !findEnvironment(store, namespace);
}

export function isConnectedAttempt(
  { clusters }: SecretSource,
  { kind, resource }: AttemptSnapshot,
): boolean {
  return kind
    ? kind.usesConnection
    : isOutsideEnvironment(clusters.get(resource.cluster), resource.namespace);
}

function listValues(attempt: AttemptSnapshot): RunParameter[] {
  const { spec, parameters = [] } = attempt.values();
  const trace = attempt.files?.trace;
  return [
    ...Object.entries(spec.orchestration.parameters ?? {}).map(
      ([name, value]) => ({ name, value }),
    ),
    ...parameters,
    ...(trace?.parameters?.items ?? []),
    ...Object.values(trace?.groups ?? {}).flatMap(
      ({ inputs }) => inputs?.items ?? [],
    ),
    ...listStepValues(attempt.view.nodes),
    ...(attempt.outputs?.parameters ?? []),
  ];
}
