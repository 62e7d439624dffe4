import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../../../core/domain/digest';
import { isRecord } from '../../../core/domain/run/nodeShape';

/** A value in the parameters, or the first word of the title. */
export interface ActionFeature {
  /** The Rego expression that reads it from `action`. */
  path: string;
  /** The display name. */
  name: string;
  value: unknown;
}

export const FIRST_WORD_EXPRESSION = 'split(action.title, " ")[0]';

/** The properties of an action that a rule can test. */
export interface ActionShape {
  /** Lines of Rego that hold for exactly the actions with the same fields. */
  fixed: string[];
  /** In the same order for all actions with the same fixed lines. */
  features: ActionFeature[];
}

const json = (value: unknown) => canonicalJson(value ?? null);

export function getActionShape(action: PolicyAction): ActionShape {
  const shape: ActionShape = {
    fixed: (['use', 'template', 'group', 'destructive'] as const).map(
      name => `object.get(action, "${name}", null) == ${json(action[name])}`,
    ),
    features: [
      {
        path: FIRST_WORD_EXPRESSION,
        name: 'title',
        value: action.title.split(' ')[0],
      },
    ],
  };
  const { amount, parameters = {} } = action;
  if (amount)
    shape.fixed.push(`action.amount.currency == ${json(amount.currency)}`);
  // The amount has its own lines.
  const skipped = amount ? ['amount', 'currency', 'currency_code'] : [];
  const names = Object.keys(parameters).sort();
  shape.fixed.push(
    formatKeysCondition('object.get(action, "parameters", {})', names),
  );
  for (const name of names.filter(key => !skipped.includes(key)))
    addFeature(shape, {
      path: formatRegoPath('action.parameters', name),
      name,
      value: parameters[name],
    });
  return shape;
}

function addFeature(shape: ActionShape, feature: ActionFeature): void {
  const { path, value } = feature;
  if (!isRecord(value)) {
    shape.features.push(feature);
    return;
  }
  const names = Object.keys(value).sort();
  shape.fixed.push(formatKeysCondition(path, names));
  for (const name of names)
    addFeature(shape, {
      path: formatRegoPath(path, name),
      name,
      value: value[name],
    });
}

function formatKeysCondition(path: string, names: readonly string[]): string {
  return `object.keys(${path}) == ${formatRegoSet(names.map(json))}`;
}

/** Uses brackets, because a name can be a Rego keyword. */
function formatRegoPath(parent: string, name: string): string {
  return `${parent}[${json(name)}]`;
}

export function formatRegoSet(values: readonly string[]): string {
  return values.length > 0 ? `{${values.join(', ')}}` : 'set()';
}
