import { isAlias, isMap, isScalar, isSeq, visit, type YAMLMap } from 'yaml';
import { editSection } from './editSection';
import { planStartGate } from './planStartGate';
import type { Request } from '../parseRequest';

const LIST = ['agentWorkloads', 'connectedNamespaces'];

/** An edit of such an entry could also change another namespace, such as who may launch what there. */
export function sharesValues(entry: YAMLMap): boolean {
  let shares = false;
  visit(entry, {
    Node(_, node) {
      shares ||= isAlias(node) || Boolean(node.anchor);
    },
  });
  return shares;
}

/**
 * Adds what the request names to the namespace's entry, or to a new one at the end of the list. It removes no template, and never
 * makes an entry read-only again, because that takes steps in the cluster first.
 */
export const withConnection = (
  text: string,
  request: Request,
  { index, cluster }: { index: number; cluster?: string },
): string =>
  editSection(text, 'agentWorkloads', document => {
    const { namespace, owner, approvers, templates, launchers } = request;
    const toNode = (value: unknown): unknown => {
      const node = document.createNode(value);
      visit(node, {
        Seq(_, list) {
          list.flow = true;
        },
      });
      return node;
    };
    const append = (path: unknown[], value: unknown): void => {
      const list = document.getIn(path);
      if (isSeq(list) && list.items.length > 0) list.add(toNode(value));
      else document.setIn(path, document.createNode([toNode(value)]));
    };
    const set = (path: unknown[], value: unknown): void => {
      const old = document.getIn(path, true);
      if (!value || JSON.stringify(old) === JSON.stringify(value)) return;
      const node = toNode(value);
      if (isScalar(old) || isSeq(old))
        Object.assign(Object(node), { comment: old.comment });
      document.setIn(path, node);
    };

    const path = [...LIST, index];
    if (!document.hasIn(path))
      append(LIST, { namespace, cluster, owner, readOnly: true });
    const entry = document.getIn(path);
    const isEdited = owner || approvers || templates.length > 0;
    if (!isEdited) return;
    if (!isMap(entry) || sharesValues(entry)) {
      const hasOwner = document.getIn([...path, 'owner']) === owner;
      if (hasOwner && !approvers && templates.length === 0) return;
      throw new Error(
        `The entry of ${namespace} has a YAML anchor or alias, so other namespaces may share its values. Change it by hand.`,
      );
    }
    const gate = planStartGate(entry.toJSON(), request);
    set([...path, 'owner'], owner);
    set([...path, 'approvers'], approvers);
    if (approvers && entry.get('readOnly')) {
      // A read-only connection shows all runs, and should go on doing so.
      const pair = entry.items.find(({ key }) => String(key) === 'readOnly');
      if (entry.has('showAllRuns')) entry.delete('readOnly');
      else if (isScalar(pair?.key)) pair.key.value = 'showAllRuns';
    }
    for (const named of templates) {
      const template = { ...named, launchers };
      const listed: Array<string | { name: string }> =
        entry.toJSON().templates ?? [];
      const at = listed.findIndex(
        one => (typeof one === 'string' ? one : one.name) === template.name,
      );
      if (at < 0) append([...path, 'templates'], template);
      else if (typeof listed[at] !== 'string') {
        set([...path, 'templates', at, 'parameters'], template.parameters);
        set([...path, 'templates', at, 'launchers'], launchers);
      } else if (template.parameters || launchers)
        set([...path, 'templates', at], template);
    }
    if (!gate) return;
    const rulePath = [...path, 'approvalRules', gate.index];
    if (document.hasIn(rulePath)) {
      set([...rulePath, 'match', 'template'], gate.rule.match?.template);
      set([...rulePath, 'approvers'], gate.rule.approvers);
    } else append([...path, 'approvalRules'], gate.rule);
  });
