import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import { isRecord } from '../run/nodeShape';
import {
  definitionsOfPages,
  mergeBranches,
  recordIn,
  type Schema,
} from './formFields';
import { fillLegacyDefaults, joinLegacyPages } from './legacyForm';

export const EXECUTE_TEMPLATE = 'scaffolder:execute-template';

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
  /** By action id, the values that the template gets, with the defaults of its form. Gates of release 15110028 lack them. */
  values?: Record<string, Schema>;
  /** True if the template reads `user`, so it can't run without a person. */
  readsUser?: boolean;
}

/** The uses of a proposal by `useKey`, or why nobody can approve it. */
export type UsesReading =
  | { uses: Uses; warnings?: string[] }
  | { problem: string };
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
      parameters: withDefaults(action, use),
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
    const { readOnly, idempotent, template, readsUser } = use;
    return {
      ...rest,
      readOnly,
      idempotent,
      ...(template && { template }),
      ...(readsUser && { readsUser }),
    };
  });
}

/** The input of `scaffolder:execute-template`. Only empty secrets get this far, and the action would refuse `null`. */
export function withValues(
  { secrets: _secrets, ...parameters }: Schema,
  values: Schema,
): Schema {
  return { ...parameters, values };
}

/** The form of a template fills in its defaults, and the scaffolder does not. */
function withDefaults(
  { id, parameters = {} }: ProposedAction,
  { form, values: stored }: Use,
): Schema {
  const { values = {} } = parameters;
  if (!form || !isRecord(values)) return parameters;
  if (!stored)
    return withValues(
      parameters,
      fillLegacyDefaults(values, joinLegacyPages(form)),
    );
  return withValues(
    parameters,
    new Map(Object.entries(stored)).get(id) ?? values,
  );
}

/** Nobody edits which template runs. */
function formSchemaOf({ input, form, values: stored }: Use): Schema {
  if (!form) return simplified(input);
  const { properties = {}, required = [] } = stored
    ? mergeBranches(definitionsOfPages(form))
    : joinLegacyPages(form);
  const values = {
    title: 'Values',
    ...simplified({ type: 'object', properties, required }),
  };
  return { type: 'object', properties: { values }, required: ['values'] };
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

/** For the requester. Approvers read the same beside each action. */
export function listUserWarnings(uses: Uses): string[] {
  return Object.values(uses)
    .filter(({ readsUser }) => readsUser)
    .map(
      ({ template }) =>
        `${template} reads "user", which will be the approver who starts it, not the requester. It never runs without a person`,
    );
}
