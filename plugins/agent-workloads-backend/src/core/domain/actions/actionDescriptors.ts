import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import { isRecord } from '../run/nodeShape';
import {
  toPageDefinitions,
  mergeBranches,
  asRecord,
  type Schema,
} from './formFields';
import { fillLegacyDefaults, joinLegacyPages } from './legacyForm';

export const EXECUTE_TEMPLATE = 'scaffolder:execute-template';

/** What Backstage says about an action, or about a template. A gate keeps it from its opening on. */
export interface ActionDescriptor {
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
export type ActionDescriptorsResult =
  | { uses: ActionDescriptors; warnings?: string[] }
  | { problem: string };
export type ActionDescriptors = Readonly<Record<string, ActionDescriptor>>;

export function hasBackendActions(proposal: Proposal | undefined): boolean {
  return proposal?.actions.some(({ use }) => use !== undefined) ?? false;
}

/** Actions with the same key have the same `Use`. */
export function getDescriptorKey({ use, parameters }: ProposedAction): string {
  return JSON.stringify(
    use === EXECUTE_TEMPLATE ? [use, parameters?.templateRef] : [use],
  );
}

/** Undefined if a step does the action. */
export function findActionDescriptor(
  action: ProposedAction,
  uses: ActionDescriptors,
): ActionDescriptor | undefined {
  return action.use === undefined ? undefined : uses[getDescriptorKey(action)];
}

/** The proposal as people see it and as it runs. What an agent claims about an action of the portal does not count. */
export function applyActionDescriptors(
  proposal: Proposal,
  uses: ActionDescriptors,
): Proposal {
  const actions = proposal.actions.map(action => {
    const use = findActionDescriptor(action, uses);
    if (!use) return action;
    return {
      ...action,
      parameters: withDefaults(action, use),
      schema: buildFormSchema(use),
      destructive: use.destructive,
    };
  });
  return { ...proposal, actions };
}

/** The actions of a described proposal with the marks of the registry. */
export function addRegistryAttributes(
  { actions }: Proposal,
  uses: ActionDescriptors,
): PolicyAction[] {
  return actions.map(action => {
    const use = findActionDescriptor(action, uses);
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
export function buildTemplateInput(
  { secrets: _secrets, ...parameters }: Schema,
  values: Schema,
): Schema {
  return { ...parameters, values };
}

/** The form of a template fills in its defaults, and the scaffolder does not. */
function withDefaults(
  { id, parameters = {} }: ProposedAction,
  { form, values: stored }: ActionDescriptor,
): Schema {
  const { values = {} } = parameters;
  if (!form || !isRecord(values)) return parameters;
  if (!stored)
    return buildTemplateInput(
      parameters,
      fillLegacyDefaults(values, joinLegacyPages(form)),
    );
  return buildTemplateInput(
    parameters,
    new Map(Object.entries(stored)).get(id) ?? values,
  );
}

/** Nobody edits which template runs. */
function buildFormSchema({
  input,
  form,
  values: stored,
}: ActionDescriptor): Schema {
  if (!form) return simplifySchema(input);
  const { properties = {}, required = [] } = stored
    ? mergeBranches(toPageDefinitions(form))
    : joinLegacyPages(form);
  const values = {
    title: 'Values',
    ...simplifySchema({ type: 'object', properties, required }),
  };
  return { type: 'object', properties: { values }, required: ['values'] };
}

/** The form for approvers offers no field with such a keyword. The portal checks edits with the whole schema instead. */
const DEFERRED_KEYWORDS =
  /^(ui:.*|enumNames|errorMessage|pattern|format|uniqueItems)$/;

function simplifySchema({ properties, items, ...keywords }: Schema): Schema {
  return {
    ...Object.fromEntries(
      Object.entries(keywords).filter(
        ([name]) => !DEFERRED_KEYWORDS.test(name),
      ),
    ),
    ...(items !== undefined && {
      items: isRecord(items) ? simplifySchema(items) : items,
    }),
    ...(isRecord(properties) && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, field]) => [
          name,
          simplifySchema(asRecord(field)),
        ]),
      ),
    }),
  };
}

/** For the requester. Approvers read the same beside each action. */
export function listUserWarnings(uses: ActionDescriptors): string[] {
  return Object.values(uses)
    .filter(({ readsUser }) => readsUser)
    .map(
      ({ template }) =>
        `${template} reads "user", which will be the approver who starts it, not the requester. It never runs without a person`,
    );
}
