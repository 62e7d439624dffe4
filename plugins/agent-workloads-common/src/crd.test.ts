import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';

const CRD_FILE = resolve(
  __dirname,
  '../crds/agentworkloads.agent-workloads.io.yaml',
);

type Schema = {
  type?: string;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema;
  items?: Schema;
  maxLength?: number;
  maxItems?: number;
  'x-kubernetes-list-map-keys'?: string[];
  maxProperties?: number;
  maximum?: number;
  enum?: string[];
  pattern?: string;
  format?: string;
};

const crd = parse(readFileSync(CRD_FILE, 'utf8'));
const root: Schema & { properties: { spec: Schema; status: Schema } } =
  crd.spec.versions[0].schema.openAPIV3Schema;

/** Longest key of a map. A CRD can't limit map keys; the backend writes no longer ones. */
const LONGEST_KEY = 63;
const DATE_TIME = '2026-11-23T12:00:00.000000Z'.length;
/** Most decisions over all gates. A CEL rule on the list of gates sets this limit. */
const DECISIONS_IN_ALL = Number(
  /decisions\) : 0\)\.sum\(\) <= (\d+)/.exec(
    readFileSync(CRD_FILE, 'utf8'),
  )?.[1],
);

/**
 * Bytes of the largest JSON that the schema allows. A character takes up to 4 bytes of UTF-8 in spec, which anybody
 * may write. It counts as 1 byte in status: only the portal writes there, and it cuts texts by bytes. Characters that
 * a CRD pattern names are ASCII.
 */
function worst(schema: Schema, bytesPerChar: number, path = ''): number {
  switch (schema.type) {
    case 'string': {
      if (schema.enum) return Math.max(...schema.enum.map(e => e.length)) + 2;
      if (schema.format === 'date-time') return DATE_TIME + 2;
      const free = !schema.pattern || schema.pattern.startsWith('^[^');
      if (schema.maxLength === undefined) throw new Error(`${path}: no bound`);
      return schema.maxLength * (free ? bytesPerChar : 1) + 2;
    }
    case 'boolean':
      return 5;
    case 'integer':
      return 20;
    case 'array': {
      if (schema.maxItems === undefined) throw new Error(`${path}: no bound`);
      const item = worst(schema.items ?? {}, bytesPerChar, `${path}[]`);
      // The keys of such a list are unique, so an enum limits its length too.
      const [key = ''] = schema['x-kubernetes-list-map-keys'] ?? [];
      const keys = schema.items?.properties?.[key]?.enum?.length ?? Infinity;
      return Math.min(schema.maxItems, keys) * (item + 1) + 2;
    }
    case 'object': {
      let bytes = 2;
      for (const [name, child] of Object.entries(schema.properties ?? {})) {
        bytes +=
          name.length + 4 + worst(child, bytesPerChar, `${path}.${name}`);
      }
      if (schema.additionalProperties) {
        if (schema.maxProperties === undefined)
          throw new Error(`${path}: no bound`);
        const value = worst(schema.additionalProperties, bytesPerChar, path);
        const [, total = Infinity] =
          /size\(bytes\(self\[name\]\)\)\)\.sum\(\) <= (\d+)/.exec(
            JSON.stringify(schema),
          ) ?? [];
        bytes +=
          schema.maxProperties * (LONGEST_KEY + 6) +
          Math.min(schema.maxProperties * (value - 2), Number(total));
      }
      return bytes;
    }
    default:
      throw new Error(`${path}: unknown type ${schema.type}`);
  }
}

describe('the custom resource', () => {
  it('is bounded everywhere: the worst legal object fits into etcd, which takes 1.5 MiB', () => {
    const { spec, status } = root.properties;
    const gates = status.properties?.gates;
    const decisions = gates?.items?.properties?.decisions;
    if (!gates?.maxItems || !decisions?.maxItems)
      throw new Error('the CRD has no gates or no decisions');
    const oneDecision = worst(decisions, 1) / decisions.maxItems;
    const impossible = gates.maxItems * decisions.maxItems - DECISIONS_IN_ALL;
    // An escalation is larger than an extension, and replaces it.
    const extensions =
      gates.maxItems * worst(gates.items?.properties?.extension ?? {}, 1);
    // A rule limits the URLs and parameters of a run request together.
    const [, shared] =
      /parameters\[name\]\)\)\.sum\(\) : 0\) <= (\d+)/.exec(
        readFileSync(CRD_FILE, 'utf8'),
      ) ?? [];
    const overlap = 2 * (50 * 1024 + 48 * 1024 - Number(shared));
    // No release writes the outputs of a decision. The field stays, because it is in the released types.
    const unused =
      DECISIONS_IN_ALL * worst(decisions.items?.properties?.outputs ?? {}, 1);
    // Only Send back takes a comment above 1 KiB, once in an attempt. The backend then accepts three decisions fewer,
    // which makes room for it, its gate's outcome and two run requests.
    const extra = (decisions.items?.properties?.comment?.maxLength ?? 0) - 1024;
    const selection = decisions.items?.properties?.selection?.maxLength ?? 0;
    const verdicts =
      decisions.items?.properties?.actionVerdicts?.maxLength ?? 0;
    expect(4 * extra).toBeLessThan(3 * (selection + verdicts + 1024));
    const shortComments = (DECISIONS_IN_ALL + gates.maxItems + 2) * extra;
    const bytes =
      worst(spec, 4) +
      worst(status, 1) -
      impossible * oneDecision -
      extensions -
      unused -
      shortComments -
      overlap;
    const sum = (list: Schema, count: number, paths: string) =>
      paths.split(' ').reduce((total, path) => {
        const field = path
          .split('.')
          .reduce((schema, name) => schema?.properties?.[name], list.items);
        const name = path.replace(/.*\./, '');
        return total + count * (name.length + 4 + worst(field ?? {}, 1));
      }, 0);
    // No workload has both sets of fields.
    const onlyConnected =
      sum(
        gates,
        gates.maxItems,
        'revision approvedOutputs artifactDigests terms.rules',
      ) + sum(decisions, DECISIONS_IN_ALL, 'rules');
    const onlyAgents =
      sum(
        gates,
        gates.maxItems,
        'doneBefore nothingFound terms.escalateTo revision.terms.escalateTo policy.actionVerdicts policy.allowedBefore policy.actionReasons resolution.actionVerdicts',
      ) + sum(decisions, DECISIONS_IN_ALL, 'actionVerdicts');
    expect(bytes).toBeGreaterThan(100 * 1024);
    // The list of managed fields needs the rest.
    expect(bytes - onlyConnected).toBeLessThan(1.12 * 1024 * 1024);
    expect(bytes - onlyAgents).toBeLessThan(1.42 * 1024 * 1024);
  });

  it('has room for every approver that a workload can name', () => {
    const most = (path: string) =>
      path
        .split('.')
        .reduce<Schema | undefined>(
          (schema, name) => (schema?.items ?? schema)?.properties?.[name],
          root,
        )?.maxItems ?? 0;
    const terms = 'status.gates.terms';
    expect(most(`${terms}.approvers`)).toBe(
      most('spec.approval.approvers') + most(`${terms}.mustInclude`),
    );
  });

  it('prints what people ask first', () => {
    const columns: Array<{ name: string }> =
      crd.spec.versions[0].additionalPrinterColumns;
    expect(columns.map(column => column.name)).toEqual([
      'Phase',
      'Argo',
      'Progress',
      'Gate',
      'Attempt',
      'Age',
      'State',
    ]);
  });

  it('gives every rule a message people can act on', () => {
    const rules: Array<{ message?: string }> = [];
    const collect = (node: unknown) => {
      if (Array.isArray(node)) node.forEach(collect);
      else if (node && typeof node === 'object')
        for (const [key, value] of Object.entries(node)) {
          if (key === 'x-kubernetes-validations') rules.push(...value);
          else collect(value);
        }
    };
    collect(root);
    expect(rules.length).toBeGreaterThan(5);
    expect(rules.filter(rule => (rule.message ?? '').length < 20)).toEqual([]);
  });
});
