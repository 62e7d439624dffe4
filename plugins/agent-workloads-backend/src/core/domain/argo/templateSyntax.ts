import type { ArgoWorkflowSpec } from './types';

/** Every way to refer to the parameters of a Workflow, e.g. `workflow.parameters.text` or `workflow.parameters['text']`. */
const REFERENCE = /workflow\.parameters(?:\.|\[\\?["'])?([-\w]*)/g;

/**
 * True if Argo would read the value as a template: `{{…}}` in a value can expose the Argo controller's secrets. A brace
 * at the end could combine with another one.
 */
export function hasTemplateSyntax(value: string): boolean {
  return value.includes('{{') || value.endsWith('{');
}

/** What Argo gets instead. The steps read the text in `request.json`, which Argo only passes on. */
export const REQUEST_FILE_PLACEHOLDER = 'in request.json';

/** Whether a template uses the parameter itself, so that steps would not get the text. What other objects do is unknown. */
export function usesParameter(
  { templates = [], entrypoint, ...rest }: ArgoWorkflowSpec,
  name: string,
): boolean {
  const text = JSON.stringify([templates, rest]);
  const names = [...text.matchAll(REFERENCE)].map(match => match[1] ?? '');
  // Argo gives the parameters of the Workflow to the inputs of its first template.
  const first = templates.find(template => template.name === entrypoint);
  return (
    names.some(used => used === name || used === 'json' || used === '') ||
    text.includes('"templateRef"') ||
    (first?.inputs?.parameters ?? []).some(input => input.name === name)
  );
}
