/** The nodes of Nunjucks' syntax tree that have a meaning here. There are more. */
export type TemplateNode =
  | NodeList
  | { typename: 'Literal'; value: unknown }
  | { typename: 'Symbol' | 'TemplateData'; value: string }
  | { typename: 'LookupVal'; target: TemplateNode; val: TemplateNode }
  | { typename: 'Not'; target: TemplateNode }
  | { typename: 'Pair'; value: TemplateNode }
  | {
      typename: 'And' | 'Or' | 'In' | 'Is' | 'Add' | 'Concat';
      left: TemplateNode;
      right: TemplateNode;
    }
  | {
      typename: 'Compare';
      expr: TemplateNode;
      ops: Array<{ type: string; expr: TemplateNode }>;
    }
  | { typename: 'Filter' | 'FunCall'; name: TemplateNode; args: NodeList }
  | {
      typename: 'If' | 'InlineIf';
      cond: TemplateNode;
      body: TemplateNode;
      else_: TemplateNode | null;
    }
  | {
      typename: 'For';
      arr: TemplateNode;
      name: TemplateNode;
      body: TemplateNode;
      else_: TemplateNode | null;
    }
  | {
      typename: 'Set';
      targets: TemplateNode[];
      value: TemplateNode | null;
      body?: TemplateNode;
    };

export interface NodeList {
  typename: 'Root' | 'NodeList' | 'Output' | 'Group' | 'Array' | 'Dict';
  children: TemplateNode[];
}

// Backstage's engine, Nunjitsu, has the same syntax but exports no parser. This file of Nunjucks has no types, and
// doesn't load the compiler.
const parser: {
  parse(text: string, extensions: [], options: object): NodeList;
} = require('nunjucks/src/parser');

/** Parses a text in a step's `if`, `each` or `input`. Undefined if it has a syntax error. */
export function parseTemplate(text: string): NodeList | undefined {
  try {
    const root = parser.parse(text, [], { tags: { variableStart: '${{' } });
    return hasJavaScriptOperator(root) ? undefined : root;
  } catch {
    return undefined;
  }
}

export function listChildren(node: TemplateNode): TemplateNode[] {
  const fields: unknown[] = Object.values(node);
  return fields.flat().filter(isNode);
}

export function getName(node: TemplateNode): string {
  return node.typename === 'Symbol' || node.typename === 'Literal'
    ? String(node.value)
    : '';
}

function isNode(value: unknown): value is TemplateNode {
  return typeof value === 'object' && value !== null && 'typename' in value;
}

/** Nunjucks takes the operators in `a?.b` and `a&&b` for a part of the name, but Backstage refuses them. */
function hasJavaScriptOperator(node: TemplateNode): boolean {
  if (node.typename === 'Literal') return false;
  const name = getName(node.typename === 'LookupVal' ? node.val : node);
  return (
    /\?$|\?\?|&&/.test(name) || listChildren(node).some(hasJavaScriptOperator)
  );
}
