import type { Connection } from './Connection';
import { listMatchingEntries, type TemplateName } from './listedTemplates';

/** A user with their groups, or a service that calls with its own token. */
export type Launcher =
  | { userEntityRef: string; ownershipEntityRefs: readonly string[] }
  | { service: string };

/** In a list of launchers or administrators, this stands for every signed-in user. */
export const EVERY_USER = '*';

const OR = new Intl.ListFormat('en', { type: 'disjunction' });
/** A list checks one caller against many namespaces, and a user can be in hundreds of groups. */
const lowerCaseRefs = new WeakMap<Launcher, ReadonlySet<string>>();

/** Every other launcher, except `*`, is the subject of a service's token. */
export function isUserOrGroup(launcher: string): boolean {
  return /^(user|group):/i.test(launcher);
}

/**
 * One list for each matching entry that has `launchers`. A launcher must be in all of them, so that no entry widens what
 * another one restricts.
 */
export function listLaunchers(
  connection: Connection | undefined,
  template: TemplateName,
): string[][] {
  const entries = connection ? listMatchingEntries(connection, template) : [];
  const lists = entries.flatMap(({ launchers }) =>
    launchers ? [launchers] : [],
  );
  return [...new Map(lists.map(list => [list.join(' '), list])).values()];
}

/** Says who can launch a template, if this launcher can't. */
export function findLauncherDenial(
  connection: Connection | undefined,
  template: TemplateName,
  launcher: Launcher,
): string | undefined {
  const lists = listLaunchers(connection, template);
  if (lists.every(list => includesLauncher(list, launcher))) return undefined;
  const [first, ...others] = lists.map(formatLaunchers);
  return [
    `Only ${first} can launch ${template.name}`,
    ...others.map(list => `only if they are also among ${list}`),
  ].join(', and ');
}

export function includesLauncher(
  list: readonly string[],
  launcher: Launcher,
): boolean {
  if ('service' in launcher)
    return isService(launcher.service) && list.includes(launcher.service);
  const refs = getLauncherRefs(launcher);
  return list.some(
    entry =>
      entry === EVERY_USER ||
      (isUserOrGroup(entry) && refs.has(entry.toLowerCase())),
  );
}

/** The entity refs of a user and their groups, in lower case. A service has none. */
export function getLauncherRefs(launcher: Launcher): ReadonlySet<string> {
  if ('service' in launcher) return new Set();
  const refs =
    lowerCaseRefs.get(launcher) ??
    new Set(
      [launcher.userEntityRef, ...launcher.ownershipEntityRefs].map(ref =>
        ref.toLowerCase(),
      ),
    );
  lowerCaseRefs.set(launcher, refs);
  return refs;
}

export function isService(entry: string): boolean {
  return entry !== EVERY_USER && !isUserOrGroup(entry);
}

export function formatLaunchers(list: readonly string[]): string {
  return OR.format(
    [...new Set(list)].map(entry => {
      if (entry === EVERY_USER) return 'signed-in users';
      return isService(entry) ? `the service ${entry}` : entry;
    }),
  );
}
