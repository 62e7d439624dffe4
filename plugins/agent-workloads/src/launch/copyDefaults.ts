import {
  type AttemptView,
  ownParameters,
  type PipelineView,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getInitialForm } from './initialForm';

/** A run with the values of the attempt that is copied. They are absent if the user can't read them. */
export type CopiedRun = WorkloadDetail &
  Pick<
    AttemptView,
    'parameters' | 'parametersProblem' | 'copy' | 'copyProblem'
  >;

/** How the backend marks what it leaves out of a value. */
const MASK = '***';
const CUT = '[Cut here.';

/**
 * The defaults that an agent's run had and its pipeline no longer has. A copy keeps them, so that a dry run stays one. Those that are
 * masked, truncated or gone can only be named.
 */
export function copyDefaults(
  run: CopiedRun | undefined,
  pipeline: PipelineView | undefined,
): Record<'kept' | 'lost', Record<string, string>> {
  if (!run || !pipeline || run.pipeline.name !== pipeline.name)
    return { kept: {}, lost: {} };
  const chosen = getInitialForm(new URLSearchParams(), run).parameters;
  const values = new Map(
    run.parameters?.map(({ name, value }) => [name, value]),
  );
  const changed = ownParameters(pipeline).flatMap(
    ({ name, default: current }) => {
      const value = values.get(name);
      return value === undefined ||
        value === current ||
        Object.hasOwn(chosen, name)
        ? []
        : [[name, value] as const];
    },
  );
  const kept = Object.fromEntries(
    changed.filter(
      ([, value]) => !value.includes(MASK) && !value.includes(CUT),
    ),
  );
  const reported = (run.controls?.parameterChanges ?? [])
    .filter(({ effect }) => ['kept', 'invalid', 'dropped'].includes(effect))
    .map(({ name, lastValue = MASK }) => [name, lastValue] as const);
  const lost = [...changed, ...reported].filter(
    ([name]) => !Object.hasOwn(kept, name),
  );
  return { kept, lost: Object.fromEntries(lost) };
}
