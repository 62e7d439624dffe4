import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { Workflow } from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import {
  findLauncherDenial,
  type Launcher,
} from '../../pipeline/connected/launchers';
import { matchWorkflowStartRules } from '../../rules/approval/matchStartRules';
import { listRunCalls, type TemplateName } from '../../run/calls/listRunCalls';
import { withStoredTemplates } from '../../run/start/planStartedWorkflow';

const MALFORMED =
  "Backstage can't read its steps, so it can't tell whether it needs an approval. Check it with argo lint";

interface Place {
  connection: Connection;
  lookup: TemplateLookup;
}

/** Why writing this Workflow would go around a `beforeStart` rule or a template's `launchers`. What can't be ruled out refuses it too. */
export function findApprovalRefusal(
  workflow: Workflow,
  place: Place,
  user: Launcher,
): string | undefined {
  const { approvalRules, templates } = place.connection;
  const isGuarded =
    approvalRules.some(({ beforeStart }) => beforeStart) ||
    templates.some(({ launchers }) => launchers);
  if (!isGuarded) return undefined;
  try {
    return checkWorkflow(workflow, place, user);
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return MALFORMED;
  }
}

function checkWorkflow(
  workflow: Workflow,
  { connection, lookup }: Place,
  user: Launcher,
): string | undefined {
  const { references, unread, hasComputedName, creatingStep, isMalformed } =
    listRunCalls(workflow, lookup);
  if (isMalformed) return MALFORMED;
  if (creatingStep)
    return `Its step ${creatingStep} may create a Workflow from a template, so Backstage can't tell whether that needs an approval`;
  const [unknown] = unread;
  if (unknown)
    return `The template ${unknown.name} doesn't exist, or Backstage can't read it`;
  const [rule] = matchWorkflowStartRules(
    { connection, lookup },
    withStoredTemplates(workflow, lookup),
  );
  if (rule)
    return `The approval rule ${rule.name} ${
      rule.uncertain ? 'may apply' : 'applies'
    } before its start, because ${
      rule.reason
    }. An outside run can't wait for that approval`;
  if (hasComputedName) {
    const denial = connection.templates
      .map(entry => findLauncherDenial(connection, toTemplateName(entry), user))
      .find(Boolean);
    if (denial) return `It chooses a template at run time. ${denial}`;
  }
  return references
    .map(each => findLauncherDenial(connection, toTemplateName(each), user))
    .find(Boolean);
}

function toTemplateName(ref: TemplateName) {
  const kind = `${ref.clusterScope ? 'Cluster' : ''}WorkflowTemplate`;
  return { name: ref.name, kind };
}
