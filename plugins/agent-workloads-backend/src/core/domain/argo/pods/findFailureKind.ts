import type { CauseKind } from './causeKinds';
import { findKnownPodProblem } from './findPodStartProblem';

/** Argo takes an init container that was killed for a sidecar, and so reports only the container that waited for it. */
export const INIT_KILLED_PATTERN =
  /^Pod failed before \S+ container starts due to PodInitializing/;

/** The first match counts. A container's log can follow its exit code, so those come first. */
const FAILURES: ReadonlyArray<readonly [RegExp, CauseKind]> = [
  [/^([-\w]+: )?OOMKilled \(exit code/, 'OutOfMemory'],
  [/^([-\w]+: )?\w+ \(exit code/, 'ExitCode'],
  [/^timeout$|(exceeded its|the specified) deadline$/, 'DeadlineExceeded'],
  [
    /^pod deleted|The node (was low on|had condition)|ephemeral (local )?storage|^Usage of EmptyDir|node shutdown/,
    'Evicted',
  ],
  [
    /template(s?\.argoproj\.io| reference| name)? \S+ (not found|undefined)/,
    'MissingTemplate',
  ],
];

/** The kind of failure that Argo reports in the message of a node or a Workflow. */
export function findFailureKind(message = ''): string | undefined {
  const [, kind] = FAILURES.find(([pattern]) => pattern.test(message)) ?? [];
  return kind ?? findKnownPodProblem(message)?.kind;
}
