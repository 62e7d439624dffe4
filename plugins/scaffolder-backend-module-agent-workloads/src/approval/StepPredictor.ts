import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseTemplate, type NodeList } from './parseTemplate';
import { isKnown, isObject, toBoolean, UNKNOWN } from './partialValues';
import { listStepsAfter, type TaskStep } from './readSteps';
import {
  lookUp,
  readTemplate,
  type Binding,
  type Lookup,
  type Reading,
} from './readTemplate';

export interface TaskSpec {
  steps: readonly TaskStep[];
  parameters: object;
}

/** Its path starts with an action's ID, and is empty for all of `actions`. */
export interface ActionLookup extends Lookup {
  property: 'if' | 'each' | 'input';
}

/** A later step, or one item of its `each`. */
export interface StepPrediction {
  stepId: string;
  runs: 'yes' | 'maybe' | 'afterFailure' | 'no';
  lookups: ActionLookup[];
  /** True if its `each` has no value. Backstage then fails the task, whatever the `if` says. */
  lacksItems?: boolean;
}

interface Decision {
  actions: readonly ProposedAction[];
  /** Undefined until somebody has decided. */
  answers?: object;
}

type Variables = Record<string, Binding>;

/** Predicts what the steps after an approval do with a decision, each by its own `if` and `each`. */
export class StepPredictor {
  private readonly templates = new Map<string, NodeList | undefined>();
  private readonly spec: TaskSpec;
  private readonly approvalId: string;
  private readonly maxItems: number;

  /** An `each` with more than `maxItems` counts as unknown. */
  constructor(
    spec: TaskSpec,
    approvalId: string = '',
    maxItems: number = Infinity,
  ) {
    this.spec = spec;
    this.approvalId = approvalId;
    this.maxItems = maxItems;
  }

  predict({ actions, answers }: Decision): StepPrediction[] {
    const steps: Record<string, unknown> = Object.fromEntries(
      this.spec.steps.map(({ id }) => [id, UNKNOWN]),
    );
    steps[this.approvalId] = {
      output: {
        decision: 'approve',
        actions: Object.fromEntries(actions.map(action => [action.id, action])),
        answers: answers ?? UNKNOWN,
        by: UNKNOWN,
        names: UNKNOWN,
        comment: UNKNOWN,
        url: UNKNOWN,
      },
    };
    const variables: Variables = {
      steps: { value: steps, path: [] },
      parameters: { value: this.spec.parameters },
      undefined: { value: undefined },
      'always()': { value: true },
    };
    return listStepsAfter(this.spec.steps, this.approvalId).flatMap(step => {
      const items = this.predictStep(step, variables);
      // A skipped step has no output, which can skip further steps.
      if (items.every(({ runs }) => runs === 'no'))
        steps[step.id] = step.each === undefined ? undefined : { output: {} };
      return items;
    });
  }

  /** Names the steps whose `if` is plain text, or with a syntax error in a text that seems to be about the actions. */
  listSyntaxWarnings(): string[] {
    return listStepsAfter(this.spec.steps, this.approvalId).flatMap(step => {
      const hasSyntaxError = listTexts([step.if, step.each, step.input]).some(
        text =>
          text.includes(this.approvalId) &&
          text.includes('actions') &&
          !this.parse(text),
      );
      return [
        isPlainCondition(step.if) &&
          `The step ${step.id} always runs, because its “if” is plain text. The template's author can put the condition inside \${{ }}`,
        hasSyntaxError &&
          `The step ${step.id} has an expression with a syntax error, so it may ignore what is denied, excluded or edited`,
      ].filter(warning => warning !== false);
    });
  }

  private predictStep(step: TaskStep, variables: Variables): StepPrediction[] {
    if (step.each === undefined) return [this.predictItem(step, variables)];
    const lacksItems = this.read(step.each, variables).value === undefined;
    return this.listItems(step.each, variables).map(([key, item]) => {
      const { stepId, runs, lookups } = this.predictItem(step, {
        ...variables,
        each: {
          value: UNKNOWN,
          fields: new Map<string, Binding>([
            ['key', { value: key }],
            ['value', item],
          ]),
        },
      });
      const ifPresent = key === UNKNOWN && runs === 'yes' ? 'maybe' : runs;
      return {
        stepId,
        lacksItems,
        runs: key === undefined ? 'no' : ifPresent,
        lookups: [...this.selectLookups(item, 'each'), ...lookups],
      };
    });
  }

  /** An item that Backstage leaves out has no key. An empty or unknown `each` gives one item that stands for it. */
  private listItems(
    each: unknown,
    variables: Variables,
  ): Array<[key: unknown, item: Reading]> {
    if (isObject(each) && Object.keys(each).length <= this.maxItems)
      return Object.entries(each).map(([key, source]) => {
        const item = this.read(source, variables);
        return [item.value === undefined ? undefined : key, item];
      });
    const list = this.read(each, variables);
    const { value, lookups } = list;
    const keys: unknown[] = isObject(value) ? Object.keys(value) : [];
    if (!isKnown(value) || keys.length > this.maxItems)
      return [[UNKNOWN, { ...lookUp(list, UNKNOWN), lookups }]];
    if (keys.length === 0) return [[undefined, { value: UNKNOWN, lookups }]];
    return keys.map(key => [key, { ...lookUp(list, key), lookups }]);
  }

  private predictItem(step: TaskStep, variables: Variables): StepPrediction {
    const hasCondition =
      step.if === false ||
      (typeof step.if === 'string' && (step.if !== '' || !step.each));
    const readCondition = (hasFailed: boolean) =>
      this.read(
        hasCondition ? step.if : true,
        { ...variables, 'failure()': { value: hasFailed } },
        'test',
      );
    const condition = readCondition(false);
    let runs: StepPrediction['runs'] = isMet(condition) ? 'yes' : 'maybe';
    if (isMet(condition) === false)
      runs = isMet(readCondition(true)) === false ? 'no' : 'afterFailure';
    return {
      stepId: step.id,
      runs,
      lookups: [
        ...this.selectLookups(condition, 'if'),
        ...this.selectLookups(this.read(step.input, variables), 'input'),
      ],
    };
  }

  private read(
    source: unknown,
    variables: Variables,
    use: Lookup['use'] = 'value',
  ): Reading {
    if (typeof source === 'string') {
      const root = this.parse(source);
      return root
        ? readTemplate(root, variables, use)
        : { value: UNKNOWN, lookups: [] };
    }
    if (!isObject(source)) return { value: source, lookups: [] };
    const fields = Object.entries(source).map(([key, field]) => ({
      key,
      ...this.read(field, variables),
    }));
    return {
      value: Array.isArray(source)
        ? fields.map(({ value }) => value)
        : Object.fromEntries(fields.map(({ key, value }) => [key, value])),
      lookups: fields.flatMap(({ lookups }) => lookups),
    };
  }

  private parse(text: string): NodeList | undefined {
    if (!this.templates.has(text))
      this.templates.set(text, parseTemplate(text));
    return this.templates.get(text);
  }

  private selectLookups(
    { lookups }: Reading,
    property: ActionLookup['property'],
  ): ActionLookup[] {
    const prefix = [this.approvalId, 'output', 'actions'];
    return lookups
      .filter(({ path }) =>
        prefix.every((key, index) => (path[index] ?? key) === key),
      )
      .map(lookup => ({
        ...lookup,
        property,
        path: lookup.path.slice(prefix.length),
      }));
  }
}

/** For a step's `if`, unlike inside an expression, an empty list is false. */
function isMet({ value }: Reading): boolean | undefined {
  return Array.isArray(value) ? value.length > 0 : toBoolean(value);
}

/** Backstage takes any text for true, even "false". Only "true" does what it says. */
function isPlainCondition(condition: TaskStep['if']): boolean {
  return (
    typeof condition === 'string' && !/^(true)?$|\$\{\{|\{%/.test(condition)
  );
}

function listTexts(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return isObject(value) ? Object.values(value).flatMap(listTexts) : [];
}
