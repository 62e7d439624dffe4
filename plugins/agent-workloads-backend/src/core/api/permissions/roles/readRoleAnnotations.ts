import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import {
  ANNOTATIONS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isUserOrGroup } from '../../../domain/pipeline/connected/launchers';

interface RoleAnnotations {
  /** Absent unless it names a user or group. */
  owner?: string;
  launchers: string[];
}

const NONE: RoleAnnotations = { launchers: [] };
/** Lists read these for each row, and cached objects never change. */
const parsed = new WeakMap<object, RoleAnnotations>();

/** The owner and the launchers that an environment or a pipeline names, with full entity refs in lower case. */
export function readRoleAnnotations({
  annotations,
}: Pick<ObjectMeta, 'annotations'> = {}): RoleAnnotations {
  if (!annotations) return NONE;
  const roles = parsed.get(annotations) ?? {
    // As in a catalog file, a plain name is a group.
    owner: toFullRef(annotations[ANNOTATIONS.owner]?.trim() ?? ''),
    launchers: (annotations[ANNOTATIONS.launchers] ?? '')
      .split(/[\s,]+/)
      .filter(Boolean)
      .map(entry => (isUserOrGroup(entry) && toFullRef(entry)) || entry),
  };
  parsed.set(annotations, roles);
  return roles;
}

function toFullRef(text: string): string | undefined {
  try {
    const ref = stringifyEntityRef(
      parseEntityRef(text, { defaultKind: 'group' }),
    );
    return isUserOrGroup(ref) ? ref : undefined;
  } catch {
    return undefined;
  }
}
