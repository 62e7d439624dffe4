import { isRecord } from '../isRecord';
import { truncate } from '../text';
import { asRecord, type Schema } from './formFields';

/** What a template's spec means for running it behind a gate. The texts continue a sentence that starts with its name. */
export interface TemplateFindings {
  /** Why it can't run behind a gate. */
  problem?: string;
  /** Why it may fail there, depending on its values. */
  warning?: string;
  readsUser: boolean;
}

/** Fields of a form that put something into the secrets of a task. */
const SECRET_FIELD = /"ui:field":"Secret"|"requestUserCredentials":/;

const EXPRESSION_START = /\$\{\{|\{%/g;
/** An access like `['name']`, a string literal, or any other character. */
const TOKEN =
  /\[\s*(["'])(\w+)\1\s*\]|("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')|[^]/g;

const PASSWORD_FIELD = /"(ui:widget|format)":"password"/;
const PASSWORD_WARNING =
  'has a password field. Its value is stored as plain text, and everybody who may read the gate sees it';
const APPROVAL_WARNING =
  'may ask for approval itself. If it does, its task stops there and the outcome of this action is unknown';

export function inspectTemplate(spec: Schema): TemplateFindings {
  const steps = listTemplateSteps(spec);
  const readsUser = extractExpressions([steps, spec.output]).some(
    referencesUser,
  );
  const refuse = (problem: string) => ({ problem, readsUser });
  const decorators = spec.formDecorators ?? spec.EXPERIMENTAL_formDecorators;
  if (
    spec.secrets ||
    [decorators ?? []].flat().length > 0 ||
    SECRET_FIELD.test(JSON.stringify(spec.parameters ?? {}))
  )
    return refuse(
      'needs secrets, or values that only its own form can get. Secrets are never stored, so a user must start it in Create',
    );
  const approvalSteps = steps.filter(isApprovalStep);
  if (approvalSteps.some(alwaysRuns))
    return refuse(
      'asks for approval itself, with the step agent-workload:approval. Start it in Create, or use a template without that step',
    );
  const withToken = steps.filter(needsFullToken);
  const certain = withToken.find(alwaysRuns);
  if (certain)
    return refuse(`${describeTokenUse(certain)}. Start it in Create`);
  const warnings = [
    ...withToken
      .slice(0, 1)
      .map(
        step =>
          `${describeTokenUse(step)}. The task fails if that step uses it`,
      ),
    ...(approvalSteps.length > 0 ? [APPROVAL_WARNING] : []),
    ...(PASSWORD_FIELD.test(JSON.stringify(spec.parameters ?? {}))
      ? [PASSWORD_WARNING]
      : []),
  ];
  return warnings.length > 0
    ? { warning: warnings.join('. It also '), readsUser }
    : { readsUser };
}

function describeTokenUse(step: Schema): string {
  const name = truncate(String(step.id ?? step.name ?? step.action), 64);
  return `needs the user's full Backstage token in the step ${name}, and a task that starts after an approval has only a limited one`;
}

/** Such a step ends its task as failed until somebody selects Retry. Accepts the spec of a template or of a task. */
export function hasApprovalStep(spec: unknown): boolean {
  return listTemplateSteps(asRecord(spec)).some(isApprovalStep);
}

function isApprovalStep({ action }: Schema): boolean {
  return action === 'agent-workload:approval';
}

/** Leaves out the steps that are switched off, because the scaffolder never evaluates them. */
function listTemplateSteps({ steps }: Schema): Schema[] {
  return [steps]
    .flat()
    .filter(isRecord)
    .filter(step => step.if !== false);
}

/** Backstage's plugins refuse a limited token. Steps that call `getInitiatorCredentials` exchange it, and work. */
function needsFullToken({ input, each }: Schema): boolean {
  return (
    Boolean(asRecord(input).useBackstageToken) ||
    extractExpressions([input, each]).some(code =>
      /(?<![\w.])secrets\.backstageToken\b/.test(code),
    )
  );
}

function alwaysRuns({ if: condition = true, input }: Schema): boolean {
  const { useBackstageToken } = asRecord(input);
  return condition === true && typeof useBackstageToken !== 'string';
}

function referencesUser(code: string): boolean {
  // A loop variable can have the same name. The scaffolder's `user` has only these two fields.
  return /\bfor\s+(\w+\s*,\s*)?user\b/.test(code)
    ? /(?<![\w.])user\.(ref|entity)\b/.test(code)
    : /(?<![\w.])user\b(?!\s*(:|=[^=]))/.test(code);
}

/** For each string in the value, the code of its Nunjucks expressions and tags without string literals. */
function extractExpressions(value: unknown): string[] {
  if (typeof value === 'object' && value !== null)
    return Object.values(value).flatMap(extractExpressions);
  if (typeof value !== 'string') return [];
  let code = '';
  // Braces are counted, because an object literal can contain `}}`.
  let depth = 0;
  for (let index = 0; index < value.length;) {
    const pattern = depth === 0 ? EXPRESSION_START : TOKEN;
    pattern.lastIndex = index;
    const found = pattern.exec(value);
    if (!found) break;
    index = pattern.lastIndex;
    const [text, , key, literal] = found;
    if (literal) continue;
    depth += text.split('{').length - text.split('}').length;
    code += key ? `.${key}` : text;
  }
  return [code.replace(/\s+/g, ' ').replace(/ ?\. ?/g, '.')];
}
