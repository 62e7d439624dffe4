import type { ArgoTask, ArgoTemplate, WorkflowTemplate } from '../argo/types';
import { truncate } from '../text';
import { findGateProblems, type GateInPipeline } from './findGateProblems';
import { checkMasterKey } from './masterKey';
import { hasLongName, MAX_TASK_NAME_LENGTH, MAX_TASKS } from './plannedSteps';
import {
  isLoop,
  type Call,
  listCalls,
  listHookCalls,
  isChosenAtRunTime,
} from '../argo/templates/calls';
import type { PipelineProblem } from './problem';
import { retriesRejection } from '../argo/templates/retryStrategy';
import { checkTaskOrder } from '../argo/templates/taskOrder';
import {
  type TemplateLookup,
  createManifestSource,
  resolveTemplate,
  type TemplateSource,
} from '../argo/templates/resolveTemplate';

/** Limit of the CRD's schema. */
export const MAX_GATES = 8;

/** Everything that a run of a pipeline may reach. */
export interface PipelineWalkResult {
  problems: PipelineProblem[];
  gates: string[];
  /** Paths of the pipeline's own templates that a run may reach. */
  reached: Set<string>;
  /** All templates that a run may reach, also those of other WorkflowTemplates. */
  templates: Set<ArgoTemplate>;
  /** Hooks whose templates Argo reads only when they run. */
  lateHooks: PipelineProblem[];
}

/** An unfinished walk. It reads each template only once, even if the pipeline repeats it. */
interface WalkState extends PipelineWalkResult {
  spec: WorkflowTemplate['spec'];
  source: TemplateSource<WorkflowTemplate>;
  open: Step[];
  /** Number of tasks so far. */
  count: number;
  calls: Map<ArgoTemplate, Call[]>;
  owners: Set<WorkflowTemplate>;
}

interface Step extends GateInPipeline {
  owner: WorkflowTemplate;
  /** True if the template belongs to another WorkflowTemplate. */
  foreign: boolean;
  /** Templates above, outermost first, as `owner/template`. */
  path: string[];
}

/** Follows a pipeline from its entrypoint, exit handler and hooks to everything that they run. */
export function walkPipeline(
  pipeline: WorkflowTemplate,
  lookup: TemplateLookup,
): PipelineWalkResult {
  const walk: WalkState = {
    problems: [],
    gates: [],
    reached: new Set(),
    templates: new Set(),
    spec: pipeline.spec,
    source: createManifestSource(lookup),
    open: [],
    count: 0,
    calls: new Map(),
    owners: new Set([pipeline]),
    lateHooks: [],
  };
  const { entrypoint, onExit } = pipeline.spec;
  const roots = [
    { name: entrypoint ?? '', from: 'spec.entrypoint' },
    ...(typeof onExit === 'string'
      ? [{ name: onExit, from: 'spec.onExit' }]
      : []),
  ];
  const defaults: Partial<ArgoTemplate> = pipeline.spec.templateDefaults ?? {};
  const inherited = {
    retried: false,
    memoized: defaults.memoize !== undefined,
    locked: defaults.synchronization !== undefined,
    looped: false,
  };
  for (const { name, from } of roots) {
    const found = walk.source.findTemplate(pipeline, name);
    if (found)
      walk.open.push({
        owner: pipeline,
        template: found,
        at: getTemplatePath(pipeline, found),
        foreign: false,
        task: name,
        path: [],
        ...inherited,
      });
    else
      walk.problems.push(
        buildTemplateProblem(
          'entrypoint',
          from,
          name === ''
            ? `${pipeline.metadata.name} has no entrypoint. Set spec.entrypoint`
            : `${pipeline.metadata.name} has no template ${name} for its ${
                name === entrypoint ? 'entrypoint' : 'exit handler'
              }. Correct the name, or add the template`,
        ),
      );
  }
  const self: Step = {
    owner: pipeline,
    template: { name: '' },
    at: 'spec',
    foreign: false,
    task: '',
    path: [],
    ...inherited,
  };
  for (const call of listHookCalls(pipeline.spec, '', 'spec.'))
    enqueueCall(call, self, walk);
  for (let step = walk.open.shift(); step; step = walk.open.shift())
    visit(step, walk);
  walk.problems.push(...checkMasterKey(walk.owners));
  if (walk.count > MAX_TASKS)
    walk.problems.push(
      buildTemplateProblem(
        'too-large',
        'spec.templates',
        `${pipeline.metadata.name} runs more than ${MAX_TASKS} tasks, so not all of its gates can be found. Make the pipeline smaller`,
      ),
    );
  if (walk.gates.length > 0) walk.problems.push(...walk.lateHooks);
  if (walk.gates.length > 0 && defaults.suspend?.duration !== undefined)
    walk.problems.push({
      code: 'GateHasDuration',
      rule: 'gate-duration',
      path: 'spec.templateDefaults.suspend.duration',
      message:
        'spec.templateDefaults has a suspend.duration, so Argo approves every gate after that time. Remove suspend.duration',
    });
  if (walk.gates.length > MAX_GATES)
    walk.problems.push({
      code: 'TooManyGates',
      rule: 'too-many-gates',
      path: 'spec.templates',
      message: `The pipeline has ${walk.gates.length} gates. At most ${MAX_GATES} are allowed`,
    });
  return walk;
}

function getTemplatePath(
  { spec }: WorkflowTemplate,
  template: ArgoTemplate,
): string {
  return `spec.templates[${spec.templates?.indexOf(template)}]`;
}

function buildTemplateProblem(
  rule: string,
  path: string,
  message: string,
): PipelineProblem {
  return { code: 'TemplateBroken', rule, path, message };
}

function visit(step: Step, walk: WalkState): void {
  const { owner, template, at } = step;
  const key = `${owner.kind}/${owner.metadata.name}/${template.name}`;
  if (step.path.includes(key)) return;
  // Report problems in another WorkflowTemplate at the reference that leads there.
  const inside = (field: string) => (step.foreign ? at : `${at}.${field}`);
  if (!step.foreign) walk.reached.add(at);
  walk.templates.add(template);
  const around = {
    retried: step.retried || retriesRejection(template, walk.spec),
    memoized: step.memoized || template.memoize !== undefined,
  };
  if (template.suspend) {
    walk.gates.push(step.task);
    walk.problems.push(...findGateProblems({ ...step, ...around }));
  }
  // Report the problems of a template only once, even if several tasks lead to it.
  const known = walk.calls.get(template);
  const calls = known ?? listCalls(template);
  if (!known) {
    walk.calls.set(template, calls);
    walk.problems.push(
      ...checkTaskOrder(template).map(({ rule, field, message }) =>
        buildTemplateProblem(rule, inside(field), message),
      ),
    );
  }
  const path = [...step.path, key];
  for (const call of calls) {
    if (walk.count >= MAX_TASKS && known) {
      walk.count += 1;
      return;
    }
    const field = inside(call.field);
    enqueueCall({ ...call, field }, { ...step, ...around, path }, walk, !known);
  }
}

/** Adds the template that a task or a hook runs to the walk. */
function enqueueCall(
  { task, field, isHook }: Call,
  step: Step,
  walk: WalkState,
  isNew = true,
): void {
  walk.count += 1;
  if (isHook && (task.templateRef || step.foreign)) {
    if (isNew) walk.lateHooks.push(buildExternalHookProblem(task.name, field));
    return;
  }
  const next = resolveTaskTemplate(task, step, field, walk);
  if ('rule' in next) {
    if (isNew) walk.problems.push(next);
  } else if (walk.count <= MAX_TASKS)
    walk.open.push({
      ...step,
      ...next,
      task: task.name,
      looped: step.looped || isLoop(task),
    });
}

function buildExternalHookProblem(name: string, path: string): PipelineProblem {
  return {
    code: 'HookElsewhere',
    rule: 'hook-elsewhere',
    path,
    message: `The hook ${name} runs a template that Argo reads only then, so somebody could change it after an approval. Move the template and its hook into the pipeline itself`,
  };
}

function resolveTaskTemplate(
  task: ArgoTask,
  { owner, foreign }: Step,
  field: string,
  walk: WalkState,
): Pick<Step, 'owner' | 'template' | 'at' | 'foreign'> | PipelineProblem {
  if (hasLongName(task))
    return buildTemplateProblem(
      'long-name',
      field,
      `Task ${truncate(
        task.name,
        20,
      )} has a name with more than ${MAX_TASK_NAME_LENGTH} characters. Argo refuses it. Use a shorter name`,
    );
  if (task.inline)
    return buildTemplateProblem(
      'inline-template',
      field,
      `Task ${task.name} has an inline template, which can't be checked. Move it to spec.templates`,
    );
  const ref = task.templateRef;
  if (isChosenAtRunTime(task))
    return buildTemplateProblem(
      ref ? 'unknown-reference' : 'unknown-template',
      field,
      `Task ${task.name} chooses its template at run time, so its gates can't be checked. Use one task with a condition for each template, or run the pipeline in a connected namespace`,
    );
  const found = resolveTemplate(task, owner, walk.source);
  if (found) {
    const isForeign = foreign || Boolean(ref);
    walk.owners.add(found.owner);
    return {
      ...found,
      at: isForeign ? field : getTemplatePath(owner, found.template),
      foreign: isForeign,
    };
  }
  if (ref)
    return buildTemplateProblem(
      'unknown-reference',
      field,
      walk.source.findOwner(ref)
        ? `Task ${task.name} refers to the template ${ref.template}, but ${ref.name} does not have it. Correct the name`
        : `Task ${task.name} refers to template ${ref.name}, but it does not exist. Correct the name, or create it`,
    );
  return buildTemplateProblem(
    'unknown-template',
    field,
    `Task ${task.name} refers to the template ${
      task.template ?? '(none)'
    }, but ${
      owner.metadata.name
    } does not have it. Correct the name, or add the template`,
  );
}
