import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal } from './proposal';
import { canonicalJson } from '../digest';
import type { RequestContent } from './requestContent';

const WHOLE_OUTPUT_WARNING =
  "The template reads the approval as a whole, so Backstage can't check that it skips an excluded or denied action, or uses your edits";

/** What approvers should know about the template that asks. */
export function listOriginWarnings({
  readsWholeOutput,
  stepWarnings = [],
}: RequestContent): string[] {
  return readsWholeOutput
    ? [WHOLE_OUTPUT_WARNING, ...stepWarnings]
    : stepWarnings;
}

/** Says why a template couldn't follow this selection. Undefined if it can. */
export function findRequiredActionProblem(
  { actions }: Proposal,
  requiredActions: readonly string[] | undefined,
  { excluded = [], edited = {} }: Selection,
): string | undefined {
  const required = new Set(requiredActions);
  const changed = actions.find(
    ({ id, parameters = {} }) =>
      required.has(id) &&
      (excluded.includes(id) ||
        (Object.hasOwn(edited, id) &&
          canonicalJson(edited[id]) !== canonicalJson(parameters))),
  );
  return (
    changed &&
    `The action ${changed.id} can't be excluded or edited. The template can only run it as proposed. Approve it, send the request back, or reject`
  );
}
