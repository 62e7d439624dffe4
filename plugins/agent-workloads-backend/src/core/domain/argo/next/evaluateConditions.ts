/** Undefined if it can be either. */
export type Truth = boolean | undefined;

/** The phases in which a step can end. */
export type Phases = readonly string[];

/** Limits the depth of the recursion. */
const MAX_TOKENS = 2000;

const STATUS_COMPARISON =
  /^(?:\{\{)?(?:steps|tasks)[.[]([-\w]+)\]?\.status(?:\}\})?(==|!=)([A-Za-z]+)$/;

/** Whether a step ends in one of the wanted phases. */
export function endsIn(phases: Phases | undefined, wanted: Phases): Truth {
  const matches = phases?.map(phase => wanted.includes(phase));
  if (matches?.every(Boolean)) return true;
  return matches?.some(Boolean) === false ? false : undefined;
}

/** Evaluates a `when` or a hook's expression that only compares a step's status. Any other can be either. */
export function evaluateWhen(
  when: string | undefined,
  getPhases: (step: string) => Phases | undefined,
): Truth {
  if (!when) return true;
  const [, step, operator, phase] =
    STATUS_COMPARISON.exec(String(when).replace(/[\s"']/g, '')) ?? [];
  if (!step || !phase) return undefined;
  const isEqual = endsIn(getPhases(step), [phase]);
  return operator === '==' ? isEqual : not(isEqual);
}

/** Evaluates a `depends` expression, which Argo has validated. */
export function evaluateDepends(
  depends: string,
  hasResult: (task: string, result: string | undefined) => Truth,
): Truth {
  const tokens: string[] = depends.match(/&&|\|\||[-\w.]+|\S/g) ?? [];
  if (tokens.length > MAX_TOKENS) return undefined;

  function readList(operator: string, readItem: () => Truth): Truth[] {
    const items = [readItem()];
    while (tokens[0] === operator) {
      tokens.shift();
      items.push(readItem());
    }
    return items;
  }

  function readExpression(): Truth {
    return some(readList('||', () => every(readList('&&', readOperand))));
  }

  function readOperand(): Truth {
    const token = tokens.shift() ?? '';
    if (token === '!') return not(readOperand());
    if (token === '(') {
      const inner = readExpression();
      return tokens.shift() === ')' ? inner : undefined;
    }
    const [task = '', result] = token.split('.');
    return hasResult(task, result);
  }

  const truth = readExpression();
  return tokens.length === 0 ? truth : undefined;
}

function not(truth: Truth): Truth {
  return truth === undefined ? undefined : !truth;
}

function some(truths: readonly Truth[]): Truth {
  if (truths.includes(true)) return true;
  return truths.includes(undefined) ? undefined : false;
}

function every(truths: readonly Truth[]): Truth {
  return not(some(truths.map(not)));
}
