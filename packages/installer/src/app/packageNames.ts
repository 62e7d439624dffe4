export const SCOPE = '@agent-workloads/';
export const PLUGIN = `${SCOPE}backstage-plugin-agent-workloads`;
export const BACKEND = `${PLUGIN}-backend`;
/** The names that `--modules` takes. */
const MODULES = ['catalog', 'scaffolder', 'search'];

export interface PackageJson {
  packageManager?: string;
  dependencies?: Record<string, string>;
  resolutions?: Record<string, string>;
}

const toModule = (name: string) =>
  `${SCOPE}backstage-plugin-${name}-backend-module-agent-workloads`;
const toHostPlugin = (name: string) => `@backstage/plugin-${name}-backend`;

/**
 * The backend's packages. An upgrade adds no module that people left out. Without a choice, a new installation gets
 * those whose plugins the backend has.
 */
export function listBackendPackages(
  { dependencies = {} }: PackageJson,
  chosen?: string[],
): string[] {
  for (const name of chosen ?? []) {
    if (!MODULES.includes(name))
      throw new Error(
        `--modules takes ${MODULES.join(', ')}, separated by commas. It has "${name}".`,
      );
    if (!(toHostPlugin(name) in dependencies))
      throw new Error(
        `The ${name} module needs ${toHostPlugin(name)}, which packages/backend doesn't have.`,
      );
  }
  const isDefault = !chosen && !(BACKEND in dependencies);
  const modules = MODULES.filter(
    name =>
      toModule(name) in dependencies ||
      chosen?.includes(name) ||
      (isDefault && toHostPlugin(name) in dependencies),
  );
  return [BACKEND, ...modules.map(toModule)];
}
