import type { PipelineParameter } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Problem } from '../../domain/pipeline/problem';
import { isRecord } from '../../domain/isRecord';
import type { Disclosure } from '../../domain/run/masking/redactText';
import { createRunMask } from './createRunMask';

const MASK = '***';
const HIDDEN_DEFAULT =
  "The template's default isn't shown. Unless a value is required, leave the field empty to use it.";
/** Looks like a secret, but has no known format. */
const PROBE = 'x7Qm2Zk9Lw4Rt8Vb';

/**
 * Masks the parameters of a connected workload's spec, or of a part of it. A schedule's spec may be malformed. Secrets
 * are only for callers who may also change the values.
 */
export function maskSpec<T extends { orchestration?: unknown }>(
  spec: T,
  disclosure: Disclosure,
  mayChange: boolean,
): T {
  const { orchestration } = spec;
  if (disclosure.values && mayChange) return spec;
  if (!isRecord(orchestration) || !orchestration.parameters) return spec;
  if (!isRecord(orchestration.parameters))
    return { ...spec, orchestration: { ...orchestration, parameters: {} } };
  const values = Object.entries(orchestration.parameters).map(
    ([name, value]) => ({ name, value: String(value) }),
  );
  const mask = disclosure.values ? createRunMask([], values) : () => MASK;
  const parameters = Object.fromEntries(
    values.map(({ name, value }) => [name, mask(value, name)]),
  );
  return { ...spec, orchestration: { ...orchestration, parameters } };
}

/** Puts back the stored values that a form has sent as it got them from `maskSpec`. */
export function keepHiddenValues(
  submitted: Readonly<Record<string, string>>,
  stored: Readonly<Record<string, string>> = {},
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(submitted).map(([name, value]) => [
      name,
      value === MASK && Object.hasOwn(stored, name)
        ? String(stored[name])
        : value,
    ]),
  );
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
