import type { GateContext } from './plainGate';

type Parameter = GateContext['parameters'][number];

export type GateValue = Parameter & {
  /** Set if it differs from the value. */
  default?: string;
  /** Set if the name has another value elsewhere. */
  step?: string;
};

/** Takes the values that a rule matched out of a run's parameters. Of the rest, those that differ from their default come first. */
export function arrangeValues(context: GateContext): {
  ruleValues: GateValue[];
  runValues: GateValue[];
} {
  const { ruleParameters = [], replacedDefaults } = context;
  const defaults = new Map(
    replacedDefaults?.map(({ name, value }) => [name, value]),
  );
  const own: GateValue[] = context.parameters.map(parameter => ({
    ...parameter,
    default: defaults.get(parameter.name),
  }));
  const all = [...own, ...listStepValues(context)];
  const rest = own.filter(({ name }) => !ruleParameters.includes(name));
  return {
    // A rule looks at every value of that name, so showing only one could hide what it matched.
    ruleValues: ruleParameters.flatMap(name =>
      withoutRepeats(all.filter(each => each.name === name)),
    ),
    runValues: [
      ...rest.filter(each => each.default !== undefined),
      ...rest.filter(each => each.default === undefined),
    ],
  };
}

/** The inputs of the gate and its groups, and what an approval passes to the next steps. */
function listStepValues({
  inputs,
  groups = [],
  suspend,
}: GateContext): GateValue[] {
  const released = (suspend?.next?.afterApprove ?? []).flatMap(step => [
    step,
    ...(step.steps ?? []),
  ]);
  return [
    ...inputs,
    ...groups.flatMap(({ step, parameters }) =>
      parameters.map(each => ({ ...each, step })),
    ),
    ...released.flatMap(({ name: step, arguments: passed = [] }) =>
      passed.flatMap(({ name, values }) =>
        values.map(value => ({ name, value, step })),
      ),
    ),
  ];
}

function withoutRepeats(values: readonly GateValue[]): GateValue[] {
  const distinct = values.filter(
    ({ value, source }, index) =>
      values.findIndex(
        each => each.value === value && each.source === source,
      ) === index,
  );
  return distinct.length > 1
    ? distinct
    : distinct.map(({ step: _step, ...value }) => value);
}
