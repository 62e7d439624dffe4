import type { GateContext } from '../artifacts/showGateValues';
import type { ReadContext } from '../artifacts/readArtifacts';
import { createRunMask } from '../masking/createRunMask';
import { getAttemptMask } from '../read/getAttemptMask';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { maskRunParameters } from '../views/showParameters';
import type { GateServices } from './services';

/** The masked defaults of the parameters for which a run has another value. */
export async function listReplacedDefaults(
  context: ReadContext<GateServices>,
  attempt: AttemptSnapshot,
): Promise<GateContext['parameters']> {
  const defaults = attempt.listDefaults?.() ?? [];
  const values = new Map(
    attempt.values().parameters?.map(({ name, value }) => [name, value]),
  );
  const replaced = defaults.filter(
    ({ name, value }) =>
      value !== undefined && (values.get(name) ?? value) !== value,
  );
  if (replaced.length === 0) return [];
  const maskRun = await getAttemptMask(context, attempt);
  // The run doesn't know a secret that it has replaced, but another default may contain it.
  const maskDefaults = createRunMask([], defaults);
  return maskRunParameters(replaced, (text, name) =>
    maskDefaults(maskRun(text, name), name),
  );
}
