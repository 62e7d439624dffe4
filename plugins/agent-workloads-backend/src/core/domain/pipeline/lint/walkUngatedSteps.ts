import { listHooks, type IndexedTemplate } from './parts';
import type { Pipeline, PipelineTemplate, TemplateCall } from './shape';
import { UngatedGroupReader } from './UngatedGroupReader';
import { type PipelineReader } from './createPipelineSource';

/** A template that can run although nobody has approved anything. */
export interface UngatedStep extends IndexedTemplate {
  /** Stays the same when templates and tasks are reordered. */
  id: string;
  isGroup: boolean;
  callers: UngatedCall[];
}

/** The entrypoint, a task or a hook. */
export interface UngatedCall {
  id: string;
  call: TemplateCall;
  path: string;
  group?: UngatedStep;
}

/** Follows a pipeline up to its gates. The result is incomplete if it is too large, or an inline template is invalid. */
export function walkUngatedSteps(
  pipeline: Pipeline,
  read: PipelineReader,
): { steps: UngatedStep[]; isComplete: boolean } {
  const { spec } = pipeline;
  const reader = new UngatedGroupReader(spec.templateDefaults ?? {}, read);
  const pending: Array<UngatedCall & { scope: Pipeline }> = [
    {
      call: { template: spec.entrypoint, arguments: spec.arguments },
      path: 'spec',
    },
    ...listHooks(spec, 'spec').map(({ call, path }) => ({
      call: { arguments: spec.arguments, ...call },
      path,
    })),
  ].map(root => ({ ...root, id: root.path, scope: pipeline }));
  const steps = new Map<PipelineTemplate, UngatedStep>();
  for (const { scope, ...caller } of pending) {
    const found = reader.resolve(caller.call, scope);
    if (!found) continue;
    const { owner, template } = found;
    const known = steps.get(template);
    known?.callers.push(caller);
    if (known) continue;
    const index = spec.templates?.indexOf(template) ?? -1;
    const group = reader.readGroup(found);
    const step: UngatedStep = {
      id: caller.call.inline
        ? caller.id
        : `${owner.kind}/${owner.metadata.name}/${template.name}`,
      template,
      path: index < 0 ? caller.path : `spec.templates[${index}]`,
      isGroup: group !== undefined,
      callers: [caller],
    };
    steps.set(template, step);
    for (const { name, call, field } of group?.started ?? [])
      pending.push({
        id: `${step.id}/${name}`,
        call,
        path: index < 0 ? step.path : `${step.path}.${field}`,
        group: step,
        scope: owner,
      });
  }
  return { steps: [...steps.values()], isComplete: reader.isComplete };
}
