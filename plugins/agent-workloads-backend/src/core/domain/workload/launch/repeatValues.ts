import type { RunControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../pipeline/connected/Connection';
import { listTemplateParameters } from '../../pipeline/connected/templateParameters';
import {
  checkParameterValue,
  toResourceParameters,
} from '../../pipeline/preflightParameters';
import { listSettableNames } from '../../pipeline/listSettableNames';
import type { Problem } from '../../pipeline/problem';
import type { WorkflowTemplate } from '../../argo/types';
import {
  omitSuppliedParameters,
  type RunParameter,
} from '../../run/runParameters';
import type { AttemptValues } from '../attemptValues';
import { applyRunChanges, type RunSpec } from '../spec';

export type ParameterChange = NonNullable<
  RunControls['parameterChanges']
>[number];

interface NextAttempt<S extends RunSpec> {
  spec: S;
  template?: WorkflowTemplate;
  connection?: Connection;
}

export interface RepeatedValues<S extends RunSpec> {
  /** Earlier defaults that replace the pipeline's current ones. */
  values: Record<string, string>;
  /** With those values, for checks. It is never sealed or stored, because nobody chose them. */
  spec: S;
  /** All that the attempt would run with, including defaults. Undefined without the pipeline. */
  parameters?: RunParameter[];
  changes: ParameterChange[];
  /** Without values, because more people can read a message. */
  problems: Problem[];
}

/** Gives the next attempt the defaults that the last one ran with, for parameters that users can set. */
export function repeatValues<S extends RunSpec>(
  last: AttemptValues | undefined,
  next: NextAttempt<S>,
): RepeatedValues<S> {
  const { spec, template } = next;
  const changes =
    template &&
    last?.spec.orchestration.workflowTemplateRef.name === template.metadata.name
      ? compareParameters(last, { ...next, template })
      : [];
  const kept = changes.filter(({ effect }) => effect === 'kept');
  const values = Object.fromEntries(
    kept.map(({ name, lastValue = '' }) => [name, lastValue]),
  );
  const parameters = { ...values, ...spec.orchestration.parameters };
  const defaults = template && listTemplateParameters(template);
  return {
    values,
    parameters:
      defaults &&
      [
        ...new Map([
          ...defaults.map(({ name, default: value }) => [name, value] as const),
          ...Object.entries(parameters),
        ]),
      ].map(([name, value]) => ({ name, value })),
    spec: kept.length > 0 ? applyRunChanges(spec, { parameters }) : spec,
    changes,
    problems: changes.flatMap(({ name, problem }) =>
      problem
        ? {
            code: 'ParameterChanged',
            field: `spec.orchestration.parameters.${name}`,
            message: problem,
          }
        : [],
    ),
  };
}

function compareParameters(
  last: AttemptValues,
  next: NextAttempt<RunSpec> & { template: WorkflowTemplate },
): ParameterChange[] {
  const { spec, template, connection } = next;
  const settable = new Set(listSettableNames(template, connection));
  // The spec decides about these. Whoever removes a value from it asks for the current default.
  const chosen = new Set([last.spec, spec].flatMap(listChosenNames));
  const indexUnchosen = <T extends RunParameter>(all: readonly T[]) =>
    new Map(
      (connection ? all : omitSuppliedParameters(all))
        .filter(({ name }) => !chosen.has(name))
        .map(parameter => [parameter.name, parameter]),
    );
  const before = indexUnchosen(last.parameters ?? []);
  const current = indexUnchosen(listTemplateParameters(template));
  const changed = [...current.values()].flatMap(
    (parameter): ParameterChange | [] => {
      const { name } = parameter;
      const lastValue = before.get(name)?.value;
      const change = { name, lastValue, default: parameter.default };
      const isNew = last.parameters !== undefined && !before.has(name);
      if (isNew)
        return settable.has(name) ? { ...change, effect: 'added' } : [];
      if (lastValue === parameter.default) return [];
      if (lastValue === undefined)
        return settable.has(name) ? { ...change, effect: 'unknown' } : [];
      if (!settable.has(name)) return { ...change, effect: 'fixed' };
      // This also refuses `{{…}}`, which would reach Argo and the archive only as a placeholder.
      if (checkParameterValue(parameter, lastValue).length === 0)
        return { ...change, effect: 'kept' };
      const problem = `The pipeline has changed, and the value that ${name} had in the last attempt can't be repeated. Set a value`;
      return { ...change, effect: 'invalid', problem };
    },
  );
  const dropped = [...before.values()]
    .filter(({ name }) => !current.has(name))
    .map(({ name, value }): ParameterChange => ({
      name,
      effect: 'dropped',
      lastValue: value,
    }));
  return [...dropped, ...changed];
}

function listChosenNames({ orchestration, resources }: RunSpec): string[] {
  return Object.keys({
    ...toResourceParameters(resources),
    ...orchestration.parameters,
  });
}
