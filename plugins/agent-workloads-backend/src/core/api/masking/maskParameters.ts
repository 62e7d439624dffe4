import type { PipelineParameter } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Problem } from '../../domain/pipeline/problem';
import { isRecord } from '../../domain/isRecord';
import { createRunMask } from './createRunMask';

const HIDDEN_DEFAULT =
  "Leave it empty to use the template's default, which isn't shown.";
/** Looks like a secret, but has no known format. */
const PROBE = 'x7Qm2Zk9Lw4Rt8Vb';

/** Masks the parameters of a connected workload's spec, or of a part of it. A schedule's spec may be malformed. */
export function maskSpec<T extends { orchestration?: unknown }>(spec: T): T {
  const { orchestration } = spec;
  if (!isRecord(orchestration) || !isRecord(orchestration.parameters))
    return spec;
  const values = Object.entries(orchestration.parameters).map(
    ([name, value]) => ({ name, value: String(value) }),
  );
  const mask = createRunMask([], values);
  const parameters = Object.fromEntries(
    values.map(({ name, value }) => [name, mask(value, name)]),
  );
  return { ...spec, orchestration: { ...orchestration, parameters } };
}

/** Leaves out a template's secret defaults, because a form would submit masked ones. */
export function withoutSecretDefaults(
  parameters: readonly PipelineParameter[],
): PipelineParameter[] {
  const mask = createRunMask(
    [],
    parameters.map(({ name, default: value }) => ({ name, value })),
  );
  return parameters.map(parameter => {
    const { default: value = '', ...rest } = parameter;
    if (rest.enum || mask(value, rest.name) === value) return parameter;
    const description = [rest.description, HIDDEN_DEFAULT]
      .filter(Boolean)
      .join('\n\n');
    return { ...rest, description };
  });
}

/** Refuses `***` where only a secret can have been. Elsewhere it may be meant, so it gets a warning. */
export function checkSubmittedMasks(
  parameters: Readonly<Record<string, string>> = {},
): { problems: Problem[]; warnings: string[] } {
  const mask = createRunMask([]);
  const problems: Problem[] = [];
  const warnings: string[] = [];
  for (const [name, value] of Object.entries(parameters)) {
    if (!String(value).includes('***')) continue;
    if (mask(String(value).replaceAll('***', PROBE), name) === value)
      problems.push({
        code: 'ParameterIllegal',
        field: `spec.orchestration.parameters.${name}`,
        message: `${name} has "***" in place of a secret. Enter the real value`,
      });
    else
      warnings.push(
        `${name} contains "***". If you copied a masked value, enter the real one`,
      );
  }
  return { problems, warnings };
}
