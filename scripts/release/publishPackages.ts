import { execFileSync } from 'node:child_process';
import { listPackages } from './listPackages';
import { queryNpm } from './queryNpm';
import { VERSION } from './version';

/**
 * Publishes the packages of `npm run pack`. It skips those that are there, so a failed release can be repeated.
 * `stageNew` is for npmjs.com, where trusted publishing can't create a package.
 */
export function publishPackages(
  npmOptions: readonly string[],
  { stageNew }: { stageNew: boolean },
): void {
  const runNpm = (...args: string[]) =>
    execFileSync('npm', [...args, '--access=public', ...npmOptions], {
      stdio: 'inherit',
    });
  for (const { name, tarball, state } of listPackages(npmOptions)) {
    if (state === 'published') {
      console.log(`${name}@${VERSION} is already published.`);
    } else if (state === 'new' && stageNew) {
      if (!isStaged(name, npmOptions)) runNpm('stage', 'publish', tarball);
      console.log(
        `::notice::${name}@${VERSION} is staged. Publish it with \`npm stage approve\`.`,
      );
    } else {
      runNpm('publish', tarball);
    }
  }
}

function isStaged(name: string, npmOptions: readonly string[]): boolean {
  const staged = queryNpm<{ version: string }[]>([
    'stage',
    'list',
    name,
    ...npmOptions,
  ]);
  return (staged ?? []).some(({ version }) => version === VERSION);
}
