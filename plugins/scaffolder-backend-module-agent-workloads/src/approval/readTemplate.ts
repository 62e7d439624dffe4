import {
  getName,
  listChildren,
  type NodeList,
  type TemplateNode,
} from './parseTemplate';
import {
  applyFilter,
  applyTest,
  compare,
  concat,
  contains,
  FALSY,
  getProperty,
  isKnown,
  merge,
  negate,
  toBoolean,
  TRUTHY,
  UNKNOWN,
} from './partialValues';

/** Keys below `steps`. One that only the running task knows is undefined. */
export type Path = ReadonlyArray<string | undefined>;

/** A value, and its path if it comes from `steps`. */
export interface Binding {
  value: unknown;
  path?: Path;
  /** Fields with a path of their own, such as `each.value`. */
  fields?: ReadonlyMap<unknown, Binding>;
}

export interface Lookup {
  path: Path;
  /** `test` in a condition or a comparison, and `fallback` before `default` or `or`. */
  use: 'value' | 'test' | 'fallback';
  /** False in a branch that isn't taken. */
  isReached: boolean;
}

export interface Reading extends Binding {
  lookups: Lookup[];
}

interface Scope extends Omit<Lookup, 'path'> {
  variables: Map<string, Binding>;
  /** Backstage renders a text that consists of a single block as JSON. */
  isJson: boolean;
  found: { lookups: Lookup[]; mayThrow: boolean };
}

/**
 * Works out what a text looks up in `steps`, and its value as far as the variables determine it. It runs none of the
 * template's code: loops, macros, functions and most filters give an unknown value.
 */
export function readTemplate(
  root: NodeList,
  variables: Record<string, Binding>,
  use: Lookup['use'],
): Reading {
  const [only] = root.children.length === 1 ? root.children : [];
  const [expression] = only?.typename === 'Output' ? only.children : [];
  const scope: Scope = {
    variables: new Map(Object.entries(variables)),
    use: only ? use : 'value',
    isReached: true,
    isJson: only !== undefined && !expression,
    found: { lookups: [], mayThrow: false },
  };
  const { value, path } = record(resolve(expression ?? root, scope), scope);
  const { lookups, mayThrow } = scope.found;
  // After an error, Backstage keeps the text as it is, and such an `if` is true.
  if (mayThrow) return { value: UNKNOWN, lookups };
  return { value: scope.isJson ? parseJson(value) : value, path, lookups };
}

export function lookUp(
  { value, path, fields }: Binding,
  key: unknown,
): Binding {
  return (
    fields?.get(key) ?? {
      value: getProperty(value, key),
      path: path && [
        ...path,
        ['string', 'number'].includes(typeof key) ? String(key) : undefined,
      ],
    }
  );
}

function read(node: TemplateNode, scope: Scope): unknown {
  return record(resolve(node, scope), scope).value;
}

function record(binding: Binding, { found, use, isReached }: Scope): Binding {
  if (binding.path) found.lookups.push({ path: binding.path, use, isReached });
  return binding;
}

/** Follows a chain of lookups, so that only its end is recorded. */
function resolve(node: TemplateNode, scope: Scope): Binding {
  if (node.typename === 'Symbol')
    return scope.variables.get(node.value) ?? { value: UNKNOWN };
  if (node.typename === 'LookupVal')
    return lookUp(resolve(node.target, scope), read(node.val, scope));
  if (node.typename === 'Group') {
    const [inner, next] = node.children;
    if (inner && !next) return resolve(inner, scope);
  }
  if (node.typename === 'Filter' && getName(node.name) === 'pick') {
    const [target, keys] = node.args.children;
    if (target && keys?.typename === 'Literal' && !getName(keys).includes('['))
      return getName(keys).split('.').reduce(lookUp, resolve(target, scope));
  }
  return { value: readOperation(node, scope) };
}

function readOperation(node: TemplateNode, scope: Scope): unknown {
  const testing: Scope = { ...scope, use: 'test' };
  switch (node.typename) {
    case 'Literal':
    case 'TemplateData':
      return node.value;
    case 'Root':
      return concat(
        node.children.map(child =>
          child.typename === 'Set'
            ? assign(child, scope, { isCertain: true })
            : read(child, scope),
        ),
      );
    case 'Set':
      return assign(node, scope, { isCertain: false });
    case 'NodeList':
      return concat(node.children.map(child => read(child, scope)));
    case 'Output':
      return concat(node.children.map(child => readText(child, scope)));
    case 'Array':
      return node.children.map(child => read(child, scope));
    case 'Dict':
      return node.children.length === 0 ? {} : readChildren(node, scope);
    case 'Pair':
      return read(node.value, scope);
    case 'Not':
      return readNegation(node.target, testing);
    case 'And': {
      const left = read(node.left, testing);
      const right = read(node.right, unless(toBoolean(left) === false, scope));
      return choose(left, right, left === UNKNOWN ? FALSY : left);
    }
    case 'Or': {
      const left = read(node.left, withFallback(scope));
      const right = read(node.right, unless(toBoolean(left) === true, scope));
      return choose(left, left === UNKNOWN ? TRUTHY : left, right);
    }
    case 'If':
    case 'InlineIf': {
      const condition = read(node.cond, testing);
      const isMet = toBoolean(condition);
      return choose(
        condition,
        read(node.body, unless(isMet === false, scope)),
        node.else_ ? read(node.else_, unless(isMet === true, scope)) : '',
      );
    }
    case 'For':
      return readLoop(node, scope);
    case 'Compare': {
      const left = read(node.expr, testing);
      const results = node.ops.map(({ type, expr }) =>
        compare(left, type, read(expr, testing)),
      );
      return results.length === 1 ? results[0] : UNKNOWN;
    }
    case 'Is':
      read(node.right, testing);
      return applyTest(getName(node.right), read(node.left, testing));
    case 'In': {
      const item = read(node.left, testing);
      const collection = resolve(node.right, testing);
      record(lookUp(collection, item), testing);
      const isCollection = !['boolean', 'number'].includes(
        typeof collection.value,
      );
      return checkOperand(
        isCollection ? collection.value : undefined,
        contains(collection.value, item),
        scope,
      );
    }
    case 'Add':
    case 'Concat': {
      const parts = [read(node.left, scope), read(node.right, scope)];
      return typeof parts[0] === 'string' ? concat(parts) : UNKNOWN;
    }
    case 'Filter': {
      const name = getName(node.name);
      const isDefault = ['default', 'd'].includes(name);
      const args = node.args.children.map((arg, index) =>
        read(arg, isDefault && index === 0 ? withFallback(scope) : scope),
      );
      const result = applyFilter(name, args);
      return isDefault ? result : checkOperand(args[0], result, scope);
    }
    case 'FunCall': {
      readChildren(node.args, scope);
      const { name } = node;
      if (name.typename === 'Symbol')
        return scope.variables.get(`${name.value}()`)?.value ?? UNKNOWN;
      const target = name.typename === 'LookupVal' ? name.target : name;
      return checkOperand(read(target, scope), UNKNOWN, scope);
    }
    default:
      return readChildren(node, scope);
  }
}

function readChildren(node: TemplateNode, scope: Scope): unknown {
  listChildren(node).forEach(child => read(child, scope));
  return UNKNOWN;
}

/** Templates read `not a == b` as `(not a) == b`, although the parser doesn't. */
function readNegation(target: TemplateNode, scope: Scope): unknown {
  if (target.typename === 'Compare')
    return read(
      {
        typename: 'Compare',
        expr: { typename: 'Not', target: target.expr },
        ops: target.ops,
      },
      scope,
    );
  const value = read(target, scope);
  const isAmbiguous =
    ['Add', 'Concat'].includes(target.typename) ||
    (target.typename === 'Not' && target.target.typename === 'Compare');
  return isAmbiguous ? UNKNOWN : negate(value);
}

function readText(node: TemplateNode, scope: Scope): unknown {
  if (node.typename === 'TemplateData') return node.value;
  const value = read(node, scope);
  if (value === undefined) return '';
  if (!isKnown(value) || typeof value === 'object') return UNKNOWN;
  return scope.isJson ? JSON.stringify(value) : String(value);
}

function readLoop(
  node: Extract<TemplateNode, { typename: 'For' }>,
  scope: Scope,
): unknown {
  // A loop over a missing list is empty.
  const isEmpty = read(node.arr, withFallback(scope)) === undefined;
  for (const name of [node.name, ...listChildren(node.name)])
    scope.variables.set(getName(name), { value: UNKNOWN });
  read(node.body, unless(isEmpty, scope));
  const otherwise = node.else_ ? read(node.else_, scope) : '';
  return isEmpty ? otherwise : UNKNOWN;
}

function assign(
  node: Extract<TemplateNode, { typename: 'Set' }>,
  scope: Scope,
  { isCertain }: { isCertain: boolean },
): string {
  const binding =
    isCertain && node.value
      ? resolve(node.value, scope)
      : { value: readChildren(node, scope) };
  if (scope.isReached)
    for (const target of node.targets)
      scope.variables.set(getName(target), binding);
  return '';
}

/** Most filters and all methods throw if their operand is missing. */
function checkOperand(
  operand: unknown,
  result: unknown,
  { found, isReached }: Scope,
): unknown {
  if (isReached && operand === undefined && result === UNKNOWN)
    found.mayThrow = true;
  return result;
}

function choose(
  condition: unknown,
  ifTrue: unknown,
  ifFalse: unknown,
): unknown {
  if (condition === UNKNOWN) return merge(ifTrue, ifFalse);
  return toBoolean(condition) ? ifTrue : ifFalse;
}

function unless(isSkipped: boolean, scope: Scope): Scope {
  return isSkipped ? { ...scope, isReached: false } : scope;
}

function withFallback(scope: Scope): Scope {
  return scope.use === 'test' ? scope : { ...scope, use: 'fallback' };
}

function parseJson(text: unknown): unknown {
  if (typeof text !== 'string') return UNKNOWN;
  try {
    return text === '' ? undefined : JSON.parse(text);
  } catch {
    return text;
  }
}
