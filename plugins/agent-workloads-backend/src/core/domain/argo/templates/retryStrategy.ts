import type { ArgoTemplate, ArgoWorkflowSpec } from '../types';

type RetryStrategy = ArgoTemplate['retryStrategy'];

/** Argo merges `templateDefaults` into a template field by field, and uses the spec's strategy only if neither has one. */
export function getRetryStrategy(
  { retryStrategy: own }: Pick<ArgoTemplate, 'retryStrategy'>,
  spec: ArgoWorkflowSpec,
): RetryStrategy {
  const defaults = spec.templateDefaults?.retryStrategy;
  return own || defaults ? { ...defaults, ...own } : spec.retryStrategy;
}

/** Without a limit, Argo retries forever. */
export function allowsRetries(strategy: RetryStrategy): boolean {
  return Boolean(strategy) && String(strategy?.limit) !== '0';
}

/** True if Argo may retry this gate or group after a rejection. That writes `Failed`, which `OnError` never retries. */
export function retriesRejection(
  template: Pick<ArgoTemplate, 'retryStrategy'>,
  spec: ArgoWorkflowSpec,
): boolean {
  const strategy = getRetryStrategy(template, spec);
  return allowsRetries(strategy) && strategy?.retryPolicy !== 'OnError';
}
