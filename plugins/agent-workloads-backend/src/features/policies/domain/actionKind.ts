import type { RuleOffer } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';

/** What all actions of one rule have in common. */
export interface ActionKind {
  /** The same for actions of the same kind. */
  key: string;
  name: string;
  source: RuleOffer['kindSource'];
  /** Fields of the action. `null` means that it must not have the field. */
  fields: Record<string, string | boolean | null>;
  /** The text between the numbers of the title, if the title counts. */
  title?: string[];
  currency?: string;
}

/** Means the same in JavaScript and Rego. */
export const NUMBER_PATTERN = '[0-9]+(?:[.,][0-9]+)*';

export function getActionKind(action: PolicyAction): ActionKind {
  const { use = null, template = null, kind = null, parameters = {} } = action;
  const { destructive = null, amount } = action;
  // `kind` is the agent's claim, so it means nothing beside what Backstage runs.
  const fields = { use, ...(use ? { template } : { kind }), destructive };
  // Without parameters, only the title says what the action does.
  const title =
    !use && (!kind || Object.keys(parameters).length === 0)
      ? action.title.split(new RegExp(NUMBER_PATTERN))
      : undefined;
  const titleSource = title ? 'title' : 'kind';
  const name = title?.join('#') ?? template ?? use ?? kind ?? '';
  return {
    key: JSON.stringify([fields, title, amount?.currency]),
    name: destructive ? `${name} (can't be undone)` : name,
    source: use ? 'use' : titleSource,
    fields,
    title,
    currency: amount?.currency,
  };
}
