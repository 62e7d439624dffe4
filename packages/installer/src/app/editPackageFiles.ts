/** What changes in the package.json files of a Backstage. */
import { type PackageJson, SCOPE } from './packageNames';

const isOurs = ([name]: [string, string]) => name.startsWith(SCOPE);

/** Adds the packages in front of the first name that comes after them, as Yarn sorts them. */
export function withDependencies(
  manifest: PackageJson,
  names: readonly string[],
  range: string,
): PackageJson {
  const entries = Object.entries(manifest.dependencies ?? {});
  for (const name of names) {
    const present = entries.find(([other]) => other === name);
    if (present) present[1] = range;
    else {
      const next = entries.findIndex(([other]) => other > name);
      entries.splice(next < 0 ? entries.length : next, 0, [name, range]);
    }
  }
  return { ...manifest, dependencies: Object.fromEntries(entries) };
}

export function withoutDependencies(manifest: PackageJson): PackageJson {
  if (!manifest.dependencies) return manifest;
  const others = Object.entries(manifest.dependencies).filter(
    entry => !isOurs(entry),
  );
  return { ...manifest, dependencies: Object.fromEntries(others) };
}

/** Replaces where our packages come from. Versions of other packages that the Backstage has chosen itself stay. */
export function withResolutions(
  manifest: PackageJson,
  wanted: Record<string, string>,
): PackageJson {
  const others = Object.entries(manifest.resolutions ?? {}).filter(
    entry => !isOurs(entry),
  );
  return {
    ...manifest,
    resolutions: { ...wanted, ...Object.fromEntries(others) },
  };
}

/** Also removes the forced versions that directly follow our packages, where `withResolutions` puts them. */
export function withoutResolutions(
  manifest: PackageJson,
  isForced: (name: string, version: string) => boolean,
): PackageJson {
  let followsOurs = false;
  const entries = Object.entries(manifest.resolutions ?? {});
  const others = entries.filter(entry => {
    followsOurs = isOurs(entry) || (followsOurs && isForced(...entry));
    return !followsOurs;
  });
  if (others.length === entries.length) return manifest;
  return {
    ...manifest,
    resolutions: others.length > 0 ? Object.fromEntries(others) : undefined,
  };
}
