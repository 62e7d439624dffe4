import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createSecretMask } from './masking/createSecretMask';
import { listSecretValues } from './masking/listSecretValues';
import { maskAssignments } from './masking/maskAssignments';
import type { Workflow } from '../argo/types';
import { readArgoTitle } from '../argo/argoTitle';

const maskFormats = createSecretMask([]);
/** A search reads all live runs. Cached objects are immutable. */
const known = new WeakMap<Workflow, string>();

/**
 * The title under which Argo lists a Workflow, as a search compares it. Argo fills parameters into it, so only those who
 * may see values may search it, and it has no secrets.
 */
export function readSearchTitle(workflow: Workflow): string | undefined {
  if (!known.has(workflow)) {
    const title = readArgoTitle(workflow.metadata, text =>
      mask(text, workflow),
    );
    known.set(workflow, toSearchText(title ?? ''));
  }
  return known.get(workflow) || undefined;
}

function mask(title: string, workflow: Workflow): string {
  if (!title) return title;
  const rest = listSecretValues(workflow)
    .map(({ value = '' }) => value.trim())
    .sort((a, b) => b.length - a.length)
    .reduce((text, secret) => text.replaceAll(secret, '***'), title);
  return maskAssignments(maskFormats(rest));
}
