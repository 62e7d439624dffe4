import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  canModelReadInternet,
  listUpstreamTemplates,
} from '../domain/gate/evidence';
import {
  findIsolationProblem,
  readNetworkSettings,
  type IsolatedSteps,
} from '../domain/pipeline/network/isolation';
import type { Run } from '../domain/run/Run';
import { getErrorMessage } from '../domain/text';
import type { ReconcilerPorts } from './ports';

/** Undefined if the environment's isolation wouldn't change the policy's input at this gate. */
export function findIsolatedSteps(
  run: Run,
  nodeId: string,
): IsolatedSteps | undefined {
  const { model, podLabels } = run.networkAccess;
  const templates = listUpstreamTemplates(run, nodeId);
  if (
    !templates.some(name => model.has(name)) ||
    canModelReadInternet(run, nodeId)
  )
    return undefined;
  const steps = podLabels.flatMap(({ template, labels }) =>
    templates.includes(template) ? [labels] : [],
  );
  return { createdAt: run.createdAt, steps };
}

/** Why a model in these steps may have read the internet, although their labels say that it can't. */
export async function checkIsolation(
  { store: { network }, trials }: Pick<ReconcilerPorts, 'store' | 'trials'>,
  name: string,
  steps: IsolatedSteps | undefined,
): Promise<string | undefined> {
  if (!steps) return undefined;
  try {
    const namespace = await network.readNamespace(name);
    const settings = readNetworkSettings(namespace?.metadata.labels);
    if (!namespace || !settings.requiresTrial) return undefined;
    const [policies, trial] = await Promise.all([
      network.listPolicies(name),
      trials.get(namespace.metadata.uid),
    ]);
    return findIsolationProblem(
      { settings, policies, proof: trial?.proof },
      steps,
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
