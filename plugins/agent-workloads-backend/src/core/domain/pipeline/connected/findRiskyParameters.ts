import type { Connection } from './Connection';
import type {
  ArgoTask,
  ArgoTemplate,
  WorkflowTemplate,
} from '../../argo/types';
import { findReachable } from '../../findReachable';
import { collectStrings, parseTemplateTags } from '../lint/tags';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import {
  listCallsWithGate,
  listTemplateCalls,
  type ReachableCall,
} from './listTemplateCalls';
import { listSettableParameters } from './templateParameters';

/** Places where a launcher's value decides what runs, or whether anybody is asked. */
const SINKS = {
  command: 'a command',
  image: 'an image',
  manifest: 'a manifest',
  template: "a template's name",
  condition: "a gate's condition",
  duration: "a gate's duration",
  unknown: "a template that can't be checked",
};
type Sink = keyof typeof SINKS;

/** The template's author wrote each choice of an enum, so none injects code. A choice can still skip a gate. */
const SAFE_WITH_ENUM = [SINKS.command, SINKS.image, SINKS.manifest];

const FIELD_SINKS: ReadonlyArray<[RegExp, Sink]> = [
  [/\.(command|args)\[\d+\]$|\.script\.source$/, 'command'],
  [/(\.container|\.script|\])\.image$/, 'image'],
  [/\.podSpecPatch$|\.resource\.(manifest|flags\[\d+\])$/, 'manifest'],
];
const REFERENCE =
  /\b(workflow|inputs)\.parameters(?:\.|\[\s*\\?["'])?([-\w]*)/g;

/** Records which variables each variable or sink gets its value from. */
class ValueFlow {
  readonly #sources = new Map<string, Set<string>>();
  readonly #ids = new Map<object, number>();

  /** The key of a variable that exists only in one template or task. */
  getKey(scope: ArgoTemplate | ArgoTask, name: string): string {
    if (!this.#ids.has(scope)) this.#ids.set(scope, this.#ids.size);
    return `${this.#ids.get(scope)}.${name}`;
  }

  link(target: string, source: string): void {
    const sources = this.#sources.get(target) ?? new Set<string>();
    this.#sources.set(target, sources.add(source));
  }

  /** Links the target to each variable in a value of this template and task. */
  add(
    target: string,
    value: unknown,
    template?: ArgoTemplate,
    task?: ArgoTask,
  ): void {
    const tags = collectStrings(value, '').flatMap(({ text }) =>
      parseTemplateTags(text),
    );
    for (const tag of tags) {
      const text = tag.kind === 'variable' ? tag.name : tag.text;
      if (task && /(?<![-.\w])item\b/.test(text))
        this.link(target, this.getKey(task, 'item'));
      for (const [, scope, name = ''] of text.matchAll(REFERENCE))
        if (scope === 'workflow') this.link(target, `workflow.${name}`);
        else if (template) this.link(target, this.getKey(template, name));
    }
  }

  findSources(target: string): ReadonlySet<string> {
    return findReachable([target], key => this.#sources.get(key) ?? []);
  }
}

/** Follows each listed parameter through arguments, inputs and loops. It doesn't follow the outputs of steps. */
export function findRiskyParameters(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): Array<{ name: string; reaches: string[] }> {
  const calls = listTemplateCalls(connection, template, lookup);
  const flow = new ValueFlow();
  const { arguments: declared, templateDefaults, podSpecPatch } = template.spec;
  for (const { name, value } of declared?.parameters ?? [])
    flow.add(`workflow.${name}`, value);
  flow.add(SINKS.manifest, podSpecPatch);
  addTemplate(flow, { ...templateDefaults, name: '' });
  for (const callee of new Set(calls.flatMap(call => call.callee ?? [])))
    addTemplate(flow, callee);
  for (const call of calls) addCall(flow, call);
  // A loop without items skips its gate, too.
  for (const { task, caller } of listCallsWithGate(calls))
    flow.add(
      SINKS.condition,
      [task.when, task.withParam, task.withSequence],
      caller,
      task,
    );

  const sinks = Object.values(SINKS).map(sink => ({
    sink,
    sources: flow.findSources(sink),
  }));
  return listSettableParameters(connection, template, lookup)
    .map(({ name, enum: choices }) => ({
      name,
      reaches: sinks
        .filter(({ sources }) =>
          [name, '', 'json'].some(key => sources.has(`workflow.${key}`)),
        )
        .map(({ sink }) => sink)
        .filter(sink => !choices || !SAFE_WITH_ENUM.includes(sink)),
    }))
    .filter(({ reaches }) => reaches.length > 0);
}

function addTemplate(flow: ValueFlow, template: ArgoTemplate): void {
  const { dag: _dag, steps: _steps, inputs, ...body } = template;
  for (const { name, value, default: preset } of inputs?.parameters ?? []) {
    flow.add(flow.getKey(template, name), [value, preset], template);
    // Without a name, the variable stands for all inputs.
    flow.link(flow.getKey(template, ''), flow.getKey(template, name));
  }
  const fields = new Map(
    collectStrings(body, '').map(({ path, text }) => [path, text]),
  );
  for (const [path, text] of fields) {
    if (/\.env\[\d+\]\.name$/.test(path))
      flow.add(
        flow.getKey(template, `$(${text})`),
        fields.get(path.replace(/name$/, 'value')),
        template,
      );
    const [, sink] = FIELD_SINKS.find(([field]) => field.test(path)) ?? [];
    if (sink) flow.add(SINKS[sink], text, template);
    // Kubernetes pastes the environment variable into the command, unlike a shell with "$NAME".
    if (sink === 'command')
      for (const [variable] of text.matchAll(/\$\(\w+\)/g))
        flow.link(SINKS.command, flow.getKey(template, variable));
  }
}

function addCall(
  flow: ValueFlow,
  { task, caller, callee, isGate }: ReachableCall,
): void {
  flow.add(
    flow.getKey(task, 'item'),
    [task.withItems, task.withParam, task.withSequence],
    caller,
  );
  flow.add(SINKS.template, [task.template, task.templateRef], caller, task);
  for (const { name, value } of task.arguments?.parameters ?? [])
    flow.add(
      callee ? flow.getKey(callee, name) : SINKS.unknown,
      value,
      caller,
      task,
    );
  if (!callee) return;
  if (isGate) flow.add(SINKS.duration, callee.suspend?.duration, callee);
  if (!caller)
    for (const { name } of callee.inputs?.parameters ?? [])
      flow.link(flow.getKey(callee, name), `workflow.${name}`);
  // Argo also fills the caller's inputs into an inline template.
  else if (task.inline)
    for (const { name } of caller.inputs?.parameters ?? [])
      flow.link(flow.getKey(callee, name), flow.getKey(caller, name));
}
