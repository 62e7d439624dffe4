import { fillIn, type Variables } from '../../argo/next/resolveCondition';
import { listValidParameters, toText } from '../../argo/nodes/valueSources';
import { findTemplateByName } from '../../argo/templates/findByName';
import { mergeWorkflowSpec } from '../../argo/templates/mergeWorkflowSpec';
import {
  LOCAL_SCOPE,
  readInline,
  type TemplateLookup,
  type TemplateSource,
  toScope,
} from '../../argo/templates/resolveTemplate';
import { walkCalls } from '../../argo/templates/walkCalls';
import { withPodMetadata } from '../../argo/templates/withPodMetadata';
import type {
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
} from '../../argo/types';
import { listItemVariables } from '../suspend/stepArguments';

export interface TemplateName {
  name: string;
  clusterScope?: boolean;
}

/** What a run may call. Approval rules, gates, repairs and emergency stops all ask this. */
export interface RunCalls {
  /** The WorkflowTemplates that it refers to, its own included. */
  references: TemplateName[];
  /** Those that neither the run nor the lookup has. Unless they don't exist, they may call any other. */
  unread: TemplateName[];
  /** What Argo would read only when a step reaches it, by its key in `status.storedTemplates`. */
  unstored: Record<string, ArgoTemplate>;
  /** True if a step computes a WorkflowTemplate's name. The literal part rules out none, because the chosen one can call others. */
  hasComputedName: boolean;
  /** A step that may create another Workflow from a template. */
  creatingStep?: string;
  /** Argo's minimal CRDs accept fields of any type. */
  isMalformed: boolean;
}

/** Follows all calls of a run, or of one that is about to be created. Like Argo, it prefers the copies in the run's status. */
export function listRunCalls(
  workflow: Pick<Workflow, 'spec' | 'status'>,
  lookup: TemplateLookup,
): RunCalls {
  const stored = workflow.status?.storedTemplates ?? {};
  const references = new Map<string, TemplateName>();
  const unread = new Map<string, TemplateName>();
  const unstored: RunCalls['unstored'] = {};
  const findLive = ({ name, clusterScope }: TemplateName) =>
    lookup(name, clusterScope === true);
  const refer = ({ name, clusterScope }: Partial<TemplateName>) => {
    const ref = { name: String(name), clusterScope: clusterScope === true };
    references.set(toScope(ref), ref);
    return toScope(ref);
  };

  const createSource = (spec: ArgoWorkflowSpec): TemplateSource<string> => ({
    readInline,
    findOwner: ref => (isComputed(ref.name) ? undefined : refer(ref)),
    findTemplate(scope, name) {
      const ref = references.get(scope);
      if (!ref) return findTemplateByName(spec.templates, name);
      const key = `${scope}/${name}`;
      const copy = stored[key] ?? unstored[key];
      if (copy) return copy;
      const owner = findLive(ref);
      const live = findTemplateByName(owner?.spec.templates, name);
      if (owner && live) unstored[key] = withPodMetadata(live, owner);
      else if (!owner || !isComputed(name)) unread.set(scope, ref);
      return unstored[key];
    },
  });

  const listTemplateNames = (spec: ArgoWorkflowSpec, scope: string) => {
    const ref = references.get(scope);
    const { templates = [] } = (ref ? findLive(ref)?.spec : spec) ?? {};
    const copies = Object.keys(stored).flatMap(key =>
      key.startsWith(`${scope}/`) ? key.slice(scope.length + 1) : [],
    );
    return [...new Set([...templates.map(({ name }) => name), ...copies])];
  };

  /** A computed step can be any of its WorkflowTemplate's. A computed WorkflowTemplate is known only if the run's values name it. */
  const listAlternatives = (
    spec: ArgoWorkflowSpec,
    task: ArgoTask,
    caller: string,
  ): ArgoTask[] => {
    const { name, templateRef: ref } = task;
    if (task.inline) return [];
    if (ref && isComputed(ref.name))
      return fillInName(ref.name, task, spec)
        .map(filled => ({ ...ref, name: filled }))
        .filter(findLive)
        .flatMap(templateRef => [
          { name, templateRef },
          ...listAlternatives(spec, { name, templateRef }, caller),
        ]);
    if (!isComputed(ref ? ref.template : task.template)) return [];
    return listTemplateNames(spec, ref ? refer(ref) : caller).map(template =>
      ref ? { name, templateRef: { ...ref, template } } : { name, template },
    );
  };

  const walk = (): Pick<RunCalls, 'hasComputedName' | 'creatingStep'> => {
    const own = workflow.spec.workflowTemplateRef;
    if (own) {
      const scope = refer(own);
      if (!workflow.status?.storedWorkflowTemplateSpec && !findLive(own))
        unread.set(scope, own);
    }
    const spec = mergeWorkflowSpec(workflow, lookup);
    const calls = walkCalls(spec, {
      root: LOCAL_SCOPE,
      source: createSource(spec),
      listAlternatives: (task, owner) => listAlternatives(spec, task, owner),
    });
    return {
      hasComputedName: calls.some(({ task }) =>
        isComputed(task.templateRef?.name),
      ),
      creatingStep: calls.find(({ callee }) => mayCreateWorkflow(callee))?.task
        .name,
    };
  };

  const toCalls = (found: ReturnType<typeof walk> | undefined): RunCalls => ({
    references: [...references.values()],
    unread: [...unread.values()],
    unstored,
    hasComputedName: false,
    ...found,
    isMalformed: !found,
  });
  try {
    return toCalls(walk());
  } catch {
    return toCalls(undefined);
  }
}

/** Why a run may call any WorkflowTemplate, for use after "because". Undefined if `references` has them all. */
export function describeUnknownCalls({
  unread: [unread],
  hasComputedName,
  creatingStep,
  isMalformed,
}: RunCalls): string | undefined {
  if (isMalformed) return "its steps can't be read";
  if (hasComputedName) return "a step's template is chosen at run time";
  if (creatingStep)
    return `its step ${creatingStep} may create a Workflow from a template`;
  return unread && `the template ${unread.name} can't be read`;
}

/** True for a `resource` step whose manifest may refer to a WorkflowTemplate. */
export function mayCreateWorkflow(template: ArgoTemplate | undefined): boolean {
  const { manifest, manifestFrom } = Object(template?.resource);
  return (
    Boolean(manifestFrom) || /templateRef|^\s*\{\{/i.test(String(manifest))
  );
}

function isComputed(name: unknown): boolean {
  return String(name).includes('{{');
}

/** The names that a tag gives with the run's parameters and a loop's items. An input is tried with the parameter of its name. */
function fillInName(
  name: string,
  task: ArgoTask,
  spec: ArgoWorkflowSpec,
): string[] {
  const parameters: Variables = variable => {
    const [, wanted] =
      /^(?:workflow|inputs)\.parameters\.(.+)$/.exec(variable) ?? [];
    const value = toText(
      listValidParameters(spec.arguments?.parameters).find(
        each => each.name === wanted,
      )?.value,
    );
    return value === undefined ? undefined : [value];
  };
  const names = (listItemVariables(task, parameters) ?? [parameters]).map(
    variables => fillIn(name, variables),
  );
  return [...new Set(names)].filter(filled => !isComputed(filled));
}
