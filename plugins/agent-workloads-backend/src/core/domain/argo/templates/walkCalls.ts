import type { ArgoTask, ArgoTemplate, ArgoWorkflowSpec } from '../types';
import { listCalls, listHookCalls } from './calls';
import { resolveTemplate, type TemplateSource } from './resolveTemplate';

/** A place where a template is run: the entrypoint, a task or a hook. */
export interface WalkedCall {
  task: ArgoTask;
  /** Undefined for the entrypoint and the handlers of the whole run. */
  caller?: ArgoTemplate;
  /** Undefined if the template is chosen at run time, or can't be found. */
  callee?: ArgoTemplate;
}

interface WalkOptions<Owner> {
  /** Owns the templates of the spec. */
  root: Owner;
  source: TemplateSource<Owner>;
  /** Further tasks that a task may turn out to be, if its template is chosen at run time. */
  listAlternatives?(task: ArgoTask, owner: Owner): ArgoTask[];
}

/**
 * Lists the calls that a run of a spec may reach, whatever their conditions. It reads each template once however often
 * it is called, so it needs no limit on tasks. Throws if a template is malformed.
 */
export function walkCalls<Owner>(
  spec: ArgoWorkflowSpec,
  { root, source, listAlternatives }: WalkOptions<Owner>,
): WalkedCall[] {
  const calls: WalkedCall[] = [];
  const owners = new Map<ArgoTemplate, Owner>();
  const add = (own: ArgoTask, from: Owner, caller?: ArgoTemplate) => {
    for (const task of [own, ...(listAlternatives?.(own, from) ?? [])]) {
      const found = resolveTemplate(task, from, source);
      const callee =
        found && task.inline
          ? { ...found.template, name: task.name }
          : found?.template;
      calls.push({ task, caller, callee });
      if (callee && found) owners.set(callee, found.owner);
    }
  };
  for (const name of [spec.entrypoint, spec.onExit])
    if (name) add({ name, template: name }, root);
  for (const { task } of listHookCalls(spec, '', '')) add(task, root);
  // A Map's iterator also visits the keys that are added meanwhile.
  for (const [caller, owner] of owners)
    for (const { task } of listCalls(caller)) add(task, owner, caller);
  return calls;
}
