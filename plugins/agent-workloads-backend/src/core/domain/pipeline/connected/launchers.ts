import type { Connection } from './Connection';
import { listMatchingEntries, type TemplateName } from './listedTemplates';

/** A user with their groups, or a service that calls with its own token. */
export type Launcher =
  | { userEntityRef: string; ownershipEntityRefs: readonly string[] }
  | { service: string };

/** Every other launcher is the subject of a service's token. */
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

export function includesLauncher(list: string[], launcher: Launcher): boolean {
  if ('service' in launcher)
    return !isUserOrGroup(launcher.service) && list.includes(launcher.service);
  const refs = [launcher.userEntityRef, ...launcher.ownershipEntityRefs].map(
    ref => ref.toLowerCase(),
  );
  return list.some(
    entry => isUserOrGroup(entry) && refs.includes(entry.toLowerCase()),
  );
}

export function formatLaunchers(list: string[]): string {
  return new Intl.ListFormat('en', { type: 'disjunction' }).format(
    list.map(entry => (isUserOrGroup(entry) ? entry : `the service ${entry}`)),
  );
}
