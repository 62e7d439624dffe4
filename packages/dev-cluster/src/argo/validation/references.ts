import type { ObjectMeta } from '../../store/types';
import { forEachString, tagsIn } from '../core/substitute';
import type { Parameter, Template, WorkflowSpec } from '../model';

/** Argo checks only these tags before a run. Other text in double braces may not be a tag. */
const CHECKED = /^(item|steps|inputs|outputs|pod|workflow|tasks)\./;
const WORKFLOW_TAG =
  /^workflow\.(name|namespace|uid|mainEntrypoint|serviceAccountName|scheduledTime|creationTimestamp(\.s|\.RFC3339)?|(parameters|labels|annotations)(\.json)?|outputs\.parameters\..+|status|failures|duration)$/;
const REFUSED = /^(=|workflow\.(creationTimestamp\.(?!s$|RFC3339$)|priority$))/;
const LOCAL_TAG = /^(pod\.name|tasks\.name|steps\.name|item\..+)$/;
const CALL_TAG =
  /^(?:tasks|steps)\.([^.]+)\.(?:outputs\.(parameters|artifacts)\.)?(.+)$/;

/** The template of each call. It is undefined if its name is known only in the run. */
export type Callees = ReadonlyMap<string, Template | undefined>;

/** Finds the first tag that can never get a value, and says where it is. */
export function findUnresolved(
  template: Template,
  callees: Callees,
  spec: WorkflowSpec,
  { labels = {}, annotations = {} }: Partial<ObjectMeta>,
): string | undefined {
  const known = new Set([
    ...names('workflow.parameters', spec.arguments?.parameters),
    ...names('inputs.parameters', template.inputs?.parameters),
    ...names('outputs.parameters', template.outputs?.parameters, '.path'),
    ...names('inputs.artifacts', template.inputs?.artifacts),
    ...names('inputs.artifacts', template.inputs?.artifacts, '.path'),
    ...names('outputs.artifacts', template.outputs?.artifacts, '.path'),
    ...Object.keys(labels).map(key => `workflow.labels.${key}`),
    ...Object.keys(annotations).map(key => `workflow.annotations.${key}`),
  ]);
  const resolves = (tag: string) =>
    !CHECKED.test(tag) ||
    known.has(tag) ||
    WORKFLOW_TAG.test(tag) ||
    LOCAL_TAG.test(tag) ||
    isOutput(tag, callees);
  for (const [where, part] of partsOf(template)) {
    const problem = firstProblem(part, resolves);
    if (problem) return `templates.${template.name}${where} ${problem}`;
  }
  return undefined;
}

/** Whether a call has this output or this fact about its node. */
function isOutput(tag: string, callees: Callees): boolean {
  const [, call = '', kind, name] = CALL_TAG.exec(tag) ?? [];
  const callee = callees.get(call);
  if (!callee || !kind) return callees.has(call);
  const outputs =
    kind === 'parameters'
      ? callee.outputs?.parameters
      : callee.outputs?.artifacts;
  return outputs?.some(output => output.name === name) === true;
}

/** The parts of a template, with the names that Argo's messages use for them. */
function partsOf(template: Template): Array<[string, unknown]> {
  const { metadata: _metadata, dag, steps, ...rest } = template;
  const { tasks = [], ...settings } = dag ?? {};
  return [
    ...tasks.map((task): [string, unknown] => [`.tasks.${task.name}`, task]),
    ['.steps', steps],
    [':', { ...rest, settings }],
  ];
}

function firstProblem(
  part: unknown,
  resolves: (tag: string) => boolean,
): string | undefined {
  let problem: string | undefined;
  forEachString(part, text => {
    for (const tag of tagsIn(text)) {
      if (problem) return;
      if (REFUSED.test(tag)) {
        problem = `{{${tag}}} is not supported by the embedded cluster`;
      } else if (!resolves(tag)) {
        problem = `failed to resolve {{${tag}}}`;
      }
    }
  });
  return problem;
}

function names(
  prefix: string,
  items: readonly Pick<Parameter, 'name'>[] | undefined,
  suffix = '',
): string[] {
  return (items ?? []).map(({ name }) => `${prefix}.${name}${suffix}`);
}
