import {
  isSecretName,
  isSecretValue,
  type PipelineParameter,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export const MASK = '***';

/** Whether a parameter's field hides what people type. A choice or a number is a setting, whatever its name. */
export function isSecretParameter({
  name,
  enum: choices = [],
  type = 'string',
}: Pick<PipelineParameter, 'name' | 'enum' | 'type'>): boolean {
  const isText = choices.length === 0 && ['string', 'text'].includes(type);
  return isText && isSecretName(name);
}

/** A value for a sentence beside a form. */
export function maskByName(name: string, value: string): string {
  return isSecretValue(name, value) ? MASK : value;
}

/** The parameters that a connected run or schedule has, but whose values the backend hides. Sending the mask keeps them. */
export function listHiddenNames(
  values: Readonly<Record<string, string>> = {},
): string[] {
  return Object.keys(values).filter(name => values[name] === MASK);
}
