import type { AgentQuestion } from '../api';

/** Returns a question's default answer, or undefined if it has none or the default isn't among its choices. @public */
export function defaultAnswer({
  enum: choices,
  default: preset,
}: AgentQuestion): AgentQuestion['default'] {
  return choices?.includes(String(preset)) === false ? undefined : preset;
}
