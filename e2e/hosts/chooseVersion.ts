const substitutes: Record<string, string> = JSON.parse(
  process.env.HOSTS_SUBSTITUTES ?? '{}',
);

/** Returns the version, unless the user has named a substitute because their registry lacks it. */
export function chooseVersion(name: string, version: string): string {
  return substitutes[`${name}@${version}`] ?? version;
}
