import type { ArgoNode, ArgoTemplate, ArgoWorkflowSpec } from '../types';

const SECONDS_BY_UNIT: Record<string, number> = {
  h: 3600,
  m: 60,
  s: 1,
  ms: 0.001,
};
const PARAMETER = /\{\{\s*(inputs|workflow)\.parameters\.([-\w]+)\s*\}\}/g;
const PART = /(\d{1,12}(?:\.\d+)?)(ms|h|m|s)/gy;

/** Fills in the parameters of a step's duration. If that leaves it empty, Argo waits indefinitely. */
export function resolveDuration(
  template: ArgoTemplate | undefined,
  { inputs }: ArgoNode,
  spec: ArgoWorkflowSpec,
): string {
  const duration =
    template?.suspend?.duration ?? spec.templateDefaults?.suspend?.duration;
  return String(duration ?? '').replace(PARAMETER, (tag, scope, name) => {
    const { parameters = [] } =
      (scope === 'inputs' ? inputs : spec.arguments) ?? {};
    return parameters.find(each => each.name === name)?.value ?? tag;
  });
}

/** Reads a number of seconds, or a Go duration such as `1h30m`. */
export function parseDurationSeconds(duration: string): number | undefined {
  if (/^\d+$/.test(duration)) return Number(duration);
  if (duration === '' || duration.replace(PART, '') !== '') return undefined;
  return [...duration.matchAll(PART)].reduce(
    (sum, [, count, unit = '']) =>
      sum + Number(count) * (SECONDS_BY_UNIT[unit] ?? 0),
    0,
  );
}
