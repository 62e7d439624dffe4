import { spawnSync } from 'node:child_process';
import { listPackages, type PackedPackage } from './listPackages';
import { queryNpm } from './queryNpm';

/** Returns what would keep the release workflow from publishing each package. It publishes nothing. */
export function findNpmProblems(npmOptions: readonly string[]): string[] {
  return listPackages(npmOptions)
    .filter(({ state }) => state !== 'published')
    .flatMap(packed => findProblem(packed, npmOptions) ?? []);
}

function findProblem(
  { name, tarball, state }: PackedPackage,
  npmOptions: readonly string[],
): string | undefined {
  const { status, stderr } = spawnSync(
    'npm',
    ['publish', tarball, ...npmOptions, '--dry-run', '--loglevel=verbose'],
    { encoding: 'utf8' },
  );
  if (status !== 0) {
    const errors = stderr.match(/^npm error .*/gm) ?? [];
    return [`npm refuses to publish ${name}:`, ...errors].join('\n');
  }
  if (state === 'new') return findTokenProblem(name, npmOptions);
  // A dry run exchanges the workflow's identity for a token, but only the log says whether that worked.
  return stderr.includes('oidc Successfully retrieved and set token')
    ? undefined
    : `npm didn't accept this workflow as a trusted publisher of ${name}. Add it with \`npm trust github\`, as RELEASING.md describes.`;
}

function findTokenProblem(
  name: string,
  npmOptions: readonly string[],
): string | undefined {
  if (!process.env.NPM_TOKEN)
    return `${name} has never been published, so it can't use trusted publishing. Set the secret NPM_TOKEN to a stage-only token.`;
  const scope = name.slice(1, name.indexOf('/'));
  const user = queryNpm<string>(['whoami', ...npmOptions]);
  if (user === scope) return undefined;
  const roles = queryNpm<Record<string, string>>([
    'org',
    'ls',
    scope,
    ...npmOptions,
  ]);
  return user && roles?.[user]
    ? undefined
    : `The owner of NPM_TOKEN can't create ${name}. Create or join the npm organization ${scope}, and let the token read it.`;
}
