import { GROUP } from '../constants';
import { isRecord } from '../isRecord';

/** Marks a step in whose command `templates/new-pipeline` has escaped `$$` and `$(`. */
const ESCAPED_ANNOTATION = `${GROUP}/escaped-command`;

/** What Kubernetes may replace. Any such name can be a key of the step's Secret. */
const EXPANDABLE = /\$\$|\$\([-.\w]+\)/;

const escape = (command: string) => command.replace(/\$(?=[$(])/g, '$&$&');

/**
 * Reads a step's script as the command that its shell gets. If that depends on what Kubernetes replaces, returns the
 * script unchanged, with `expandVariables`.
 * @internal
 */
export function readStepCommand(
  step: object,
  script: string,
): { command: string; expandVariables?: true } {
  const isEscaped =
    'annotations' in step &&
    isRecord(step.annotations) &&
    step.annotations[ESCAPED_ANNOTATION] === 'true';
  const command = isEscaped ? script.replace(/\$\$/g, '$') : script;
  const isLiteral = isEscaped
    ? escape(command) === script
    : !EXPANDABLE.test(script);
  return isLiteral ? { command } : { command: script, expandVariables: true };
}
