import type { Request } from '../parseRequest';
import { matchesPattern, suggest } from '../text';
import type { KubeObject, Kubectl } from './Kubectl';

interface TemplateSpec {
  arguments?: { parameters?: Array<{ name: string }> };
}

function listParameters({ spec }: KubeObject): string[] {
  const { arguments: given }: TemplateSpec = Object(spec);
  return given?.parameters?.map(({ name }) => name) ?? [];
}

/** A misspelled template would leave the real one without its start gate, or nobody able to launch it. */
export function assertTemplatesExist(
  kubectl: Kubectl,
  { namespace, templates }: Request,
): void {
  if (templates.length === 0) return;
  const all = kubectl.list('workflowtemplates.argoproj.io', namespace);
  const names = all.map(({ metadata }) => metadata.name);
  for (const { name, parameters } of templates) {
    const found = all.filter(({ metadata }) =>
      matchesPattern(name, metadata.name),
    );
    if (found.length === 0)
      throw new Error(
        `The namespace ${namespace} has no WorkflowTemplate ${name}.${
          suggest(name, names) || ' Check its name, or create it first.'
        }`,
      );
    const declared = [...new Set(found.flatMap(listParameters))];
    const unknown = Array.isArray(parameters)
      ? parameters.find(parameter => !declared.includes(parameter))
      : undefined;
    if (unknown)
      throw new Error(
        `The WorkflowTemplate ${name} has no parameter ${unknown}.${suggest(unknown, declared)} Its spec.arguments has ${declared.join(', ') || 'none'}.`,
      );
  }
}
