import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import { isRecord } from '../run/nodeShape';

export const EXECUTE_TEMPLATE = 'scaffolder:execute-template';

type Schema = Record<string, unknown>;

/** What Backstage says about an action, or about a template. A gate keeps it from its opening on. */
export interface Use {
  title: string;
  readOnly: boolean;
  destructive: boolean;
  idempotent: boolean;
  /** JSON Schema of the action's input. */
  input: Schema;
  /** Entity ref in lower case. */
  template?: string;
  /** JSON Schemas of the pages of the template's form. */
  form?: Schema[];
  /** True if the template reads `user`, so it can't run without a person. */
  readsUser?: boolean;
}

/** The uses of a proposal by `useKey`, or why nobody can approve it. */
export type UsesReading = { uses: Uses } | { problem: string };
export type Uses = Readonly<Record<string, Use>>;

export function hasUses(proposal: Proposal | undefined): boolean {
  return proposal?.actions.some(({ use }) => use !== undefined) ?? false;
}

/** Actions with the same key have the same `Use`. */
export function keyOfUse({ use, parameters }: ProposedAction): string {
  return JSON.stringify(
    use === EXECUTE_TEMPLATE ? [use, parameters?.templateRef] : [use],
  );
}

/** Undefined if a step does the action. */
export function findUse(action: ProposedAction, uses: Uses): Use | undefined {
  return action.use === undefined ? undefined : uses[keyOfUse(action)];
}

/** The proposal as people see it and as it runs. What an agent claims about an action of the portal does not count. */
export function describedProposal(proposal: Proposal, uses: Uses): Proposal {
  const actions = proposal.actions.map(action => {
    const use = findUse(action, uses);
    if (!use) return action;
    return {
      ...action,
      parameters: withDefaults(action.parameters ?? {}, use),
      schema: formSchemaOf(use),
      destructive: use.destructive,
    };
  });
  return { ...proposal, actions };
}

/** The actions of a described proposal with the marks of the registry. */
export function markedActions(
  { actions }: Proposal,
  uses: Uses,
): PolicyAction[] {
  return actions.map(action => {
    const use = findUse(action, uses);
    if (!use) return action;
    const { schema: _schema, ...rest } = action;
    const { readOnly, idempotent, template } = use;
    return { ...rest, readOnly, idempotent, ...(template && { template }) };
  });
}

/** The form of a template fills in its defaults, and the scaffolder does not. */
export function withDefaults(parameters: Schema, use: Use): Schema {
  const { values = {} } = parameters;
  if (!use.form || !isRecord(values)) return parameters;
  return { ...parameters, values: filled(values, joined(use.form)) };
}

function filled(values: Schema, schema: Schema): Schema {
  const fields = Object.entries(recordIn(schema.properties));
  const defaults = fields.flatMap(([name, given]) => {
    const field = recordIn(given);
    const value = Object.hasOwn(values, name) ? values[name] : field.default;
    if (isRecord(value)) return [[name, filled(value, field)]];
    if (value !== undefined) return [[name, value]];
    const inner = filled({}, field);
    return Object.keys(inner).length > 0 ? [[name, inner]] : [];
  });
  // In the order of the form, and then what it does not have.
  const known = Object.fromEntries(defaults);
  return { ...known, ...values, ...known };
}

/** Nobody edits which template runs. */
function formSchemaOf({ input, form }: Use): Schema {
  if (!form) return simplified(input);
  const values = { title: 'Values', ...simplified(joined(form)) };
  return { type: 'object', properties: { values }, required: ['values'] };
}

function joined(pages: readonly Schema[]): Schema {
  return {
    type: 'object',
    properties: Object.assign({}, ...pages.map(page => page.properties)),
    required: pages.flatMap(({ required }) =>
      Array.isArray(required) ? required : [],
    ),
  };
}

/** The form for approvers offers no field with such a keyword. The portal checks edits with the whole schema instead. */
const CHECKED_LATER =
  /^(ui:.*|enumNames|errorMessage|pattern|format|uniqueItems)$/;

function simplified({ properties, items, ...keywords }: Schema): Schema {
  return {
    ...Object.fromEntries(
      Object.entries(keywords).filter(([name]) => !CHECKED_LATER.test(name)),
    ),
    ...(items !== undefined && {
      items: isRecord(items) ? simplified(items) : items,
    }),
    ...(isRecord(properties) && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, field]) => [
          name,
          simplified(recordIn(field)),
        ]),
      ),
    }),
  };
}

function recordIn(value: unknown): Schema {
  return isRecord(value) ? value : {};
}
