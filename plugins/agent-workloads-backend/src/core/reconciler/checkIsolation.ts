import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  canModelReadInternet,
  listUpstreamTemplates,
} from '../domain/gate/evidence';
import {
  findIsolationProblem,
  readNetworkSettings,
} from '../domain/pipeline/network/isolation';
import type { Run } from '../domain/run/Run';
import { getErrorMessage } from '../domain/text';
import type { ReconcilerPorts } from './ports';

/**
 * Why a model before this gate may have read the internet, although the labels of the steps say that it can't. Reads
 * nothing if the answer wouldn't change the policy's input.
 */
export async function checkIsolation(
  { store: { network }, trials }: ReconcilerPorts,
  run: Run,
  nodeId: string,
): Promise<string | undefined> {
  const { model, podLabels } = run.networkAccess;
  const templates = listUpstreamTemplates(run, nodeId);
  if (
    !templates.some(name => model.has(name)) ||
    canModelReadInternet(run, nodeId)
  )
    return undefined;
  try {
    const namespace = await network.readNamespace(run.namespace);
    const settings = readNetworkSettings(namespace?.metadata.labels);
    if (!namespace || !settings.requiresTrial) return undefined;
    const [policies, trial] = await Promise.all([
      network.listPolicies(run.namespace),
      trials.get(namespace.metadata.uid),
    ]);
    const steps = podLabels.flatMap(({ template, labels }) =>
      templates.includes(template) ? [labels] : [],
    );
    return findIsolationProblem(
      { settings, policies, proof: trial?.proof },
      { createdAt: run.createdAt, steps },
    );
  } catch (error) {
    return `The environment's isolation couldn't be checked: ${getErrorMessage(
      error,
    )}`;
  }
}

/** A policy only sees `modelReadsInternet`, so it can't say why that is true or how to change it. */
export function withIsolationReason(
  verdict: PolicyVerdict,
  problem: string | undefined,
): PolicyVerdict {
  if (!problem || verdict.verdict === 'allow') return verdict;
  const reason = {
    code: 'not-isolated',
    message: `Steps count as reaching the internet. ${problem}.`,
  };
  return { ...verdict, reasons: [...verdict.reasons, reason] };
}
