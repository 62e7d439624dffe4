import type { AgentQuestion } from '../api';

/**
 * Returns the answer to prefill for a question that an agent asks approvers. Returns undefined if the question has no
 * default, or if the default isn't among its choices.
 * @public
 */
export function defaultAnswer({
  enum: choices,
  default: preset,
}: AgentQuestion): AgentQuestion['default'] {
  return choices?.includes(String(preset)) === false ? undefined : preset;
}
