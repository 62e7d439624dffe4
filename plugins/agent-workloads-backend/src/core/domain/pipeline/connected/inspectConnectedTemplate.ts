import type { Connection } from './Connection';
import type { WorkflowTemplate } from '../../argo/types';
import { type LintFinding, warning } from '../lint/finding';
import { type TemplateLookup } from '../../argo/templates/resolveTemplate';
import { isChosenAtRunTime } from '../../argo/templates/calls';
import {
  listCallsWithGate,
  listTemplateCalls,
  type ReachableCall,
} from './listTemplateCalls';

const MAX_WARNINGS = 20;
const PATH = 'spec.templates';

/** The gates of a team's own template, and what launchers should know about them. No finding blocks a launch. */
export function inspectConnectedTemplate(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): { gates: string[]; isGateless: boolean; warnings: LintFinding[] } {
  let calls: ReachableCall[];
  try {
    calls = listTemplateCalls(connection, template, lookup);
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    const message =
      "The template wasn't checked, because a field is missing or has the wrong type. Check it with argo lint";
    return {
      gates: [],
      isGateless: false,
      warnings: [warning('shape', 'spec', message)],
    };
  }
  const conditional = listCallsWithGate(calls)
    .filter(({ task }) => task.when)
    .map(({ task }) =>
      warning(
        'gate-conditional',
        PATH,
        `If the condition of ${task.name} is false, the run skips it, and nobody is asked there`,
      ),
    );
  return {
    gates: calls.filter(({ isGate }) => isGate).map(({ task }) => task.name),
    isGateless: calls.length > 0 && !calls.some(mayBeGate),
    warnings: [...calls.flatMap(checkCall), ...conditional].slice(
      0,
      MAX_WARNINGS,
    ),
  };
}

/** A pause is a gate if its duration turns out to be empty. */
function mayBeGate({ callee, isGate }: ReachableCall): boolean {
  return isGate || !callee || String(callee.suspend?.duration).includes('{{');
}

function checkCall({ task, callee, isGate }: ReachableCall): LintFinding[] {
  if (isChosenAtRunTime(task))
    return [
      warning(
        'dynamic-template',
        PATH,
        `Step ${task.name} chooses its template at run time, so its gates appear only when the run reaches them`,
      ),
    ];
  if (!callee) {
    const ref = task.templateRef;
    const name = ref ? `${ref.name}/${ref.template}` : task.template;
    return [
      warning(
        'unknown-reference',
        PATH,
        `Step ${
          task.name
        } wasn't checked, because the backend can't find its template ${
          name ?? '(none)'
        }. The run fails if Argo can't find it either`,
      ),
    ];
  }
  const duration = callee.suspend?.duration;
  return isGate && duration
    ? [
        warning(
          'gate-duration',
          PATH,
          `If nobody decides at the gate ${task.name} within its duration (${duration}), Argo continues without an approval`,
        ),
      ]
    : [];
}
