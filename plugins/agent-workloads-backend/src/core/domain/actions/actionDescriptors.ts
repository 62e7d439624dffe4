import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import { isRecord } from '../isRecord';
import {
  toPageDefinitions,
  mergeConditionals,
  asRecord,
  type Schema,
} from './formFields';
import { fillLegacyDefaults, joinLegacyPages } from './legacyForm';

export const EXECUTE_TEMPLATE = 'scaffolder:execute-template';

/** The registry's description of an action or a template. A gate stores it when it opens. */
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
  /**
   * By action id, the values that the template receives, with the defaults of its form. Gates of release 15110028 lack
   * them.
   */
  values?: Record<string, Schema>;
  /** True if the template reads `user`, so it can't run without a user's credentials. */
  readsUser?: boolean;
}

/** The descriptors of a proposal's actions, keyed by `getDescriptorKey`, or why nobody can approve it. */
export type ActionDescriptorsResult =
  { uses: ActionDescriptors; warnings?: string[] } | { problem: string };
export type ActionDescriptors = Readonly<Record<string, ActionDescriptor>>;

export function hasBackendActions(proposal: Proposal | undefined): boolean {
  return proposal?.actions.some(({ use }) => use !== undefined) ?? false;
}

/** Actions with the same key have the same descriptor. */
export function getDescriptorKey({ use, parameters }: ProposedAction): string {
  return JSON.stringify(
    use === EXECUTE_TEMPLATE ? [use, parameters?.templateRef] : [use],
  );
}

/** Undefined if a pipeline step runs the action. */
export function findActionDescriptor(
  action: ProposedAction,
  descriptors: ActionDescriptors,
): ActionDescriptor | undefined {
  return action.use === undefined
    ? undefined
    : descriptors[getDescriptorKey(action)];
}

/** The proposal as approvers see it and as it runs. For backend actions, the registry overrides what the agent claims. */
export function applyActionDescriptors(
  proposal: Proposal,
  descriptors: ActionDescriptors,
): Proposal {
  const actions = proposal.actions.map(action => {
    const descriptor = findActionDescriptor(action, descriptors);
    if (!descriptor) return action;
    return {
      ...action,
      parameters: withDefaults(action, descriptor),
      schema: buildFormSchema(descriptor),
      destructive: descriptor.destructive,
    };
  });
  return { ...proposal, actions };
}

/** Adds the registry's attributes to the actions of a proposal that already has its descriptors applied. */
export function addRegistryAttributes(
  { actions }: Proposal,
  descriptors: ActionDescriptors,
): PolicyAction[] {
  return actions.map(action => {
    const descriptor = findActionDescriptor(action, descriptors);
    if (!descriptor) return action;
    const { schema: _schema, ...rest } = action;
    const { readOnly, idempotent, template, readsUser } = descriptor;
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

/** Approvers can't edit which template runs. */
function buildFormSchema({
  input,
  form,
  values: stored,
}: ActionDescriptor): Schema {
  if (!form) return simplifySchema(input);
  const { properties = {}, required = [] } = stored
    ? mergeConditionals(toPageDefinitions(form))
    : joinLegacyPages(form);
  const values = {
    title: 'Values',
    ...simplifySchema({ type: 'object', properties, required }),
  };
  return { type: 'object', properties: { values }, required: ['values'] };
}

/** The form for approvers offers no field with such a keyword. The API validates edits against the full schema instead. */
const STRIPPED_KEYWORDS =
  /^(ui:.*|enumNames|errorMessage|pattern|format|uniqueItems)$/;

function simplifySchema({ properties, items, ...keywords }: Schema): Schema {
  return {
    ...Object.fromEntries(
      Object.entries(keywords).filter(
        ([name]) => !STRIPPED_KEYWORDS.test(name),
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

/** Warnings for the requester. Approvers see the same warning next to each action. */
export function listReadsUserWarnings(
  descriptors: ActionDescriptors,
): string[] {
  return Object.values(descriptors)
    .filter(({ readsUser }) => readsUser)
    .map(
      ({ template }) =>
        `${template} reads "user", which will be the approver who starts it, not the requester. It never runs without a person`,
    );
}
