import { findNpmProblems } from './findNpmProblems';
import { publishPackages } from './publishPackages';
import { findVersionProblems } from './version';
import { writeFiles } from './writeFiles';

const USAGE = `Usage, from the repository's root: npx tsx scripts/release/main.ts COMMAND

  check TAG            checks that everything has the tag's version
  check-npm [OPTION…]  checks that the release workflow can publish the packages
  files                writes the release's downloads to dist/release
  publish [OPTION…]    publishes the packages; with --stage-new, it stages those that were never published
  start-services       starts the public images that an environment installs, with Docker

Other options are passed to npm.`;

const [command, ...args] = process.argv.slice(2);
const stageNew = args.includes('--stage-new');
const npmOptions = args.filter(arg => arg !== '--stage-new');

function failOn(problems: string[]): void {
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

async function main(): Promise<void> {
  if (command === 'check' && args[0]) failOn(findVersionProblems(args[0]));
  else if (command === 'check-npm') failOn(findNpmProblems(npmOptions));
  else if (command === 'files') writeFiles();
  else if (command === 'publish') publishPackages(npmOptions, { stageNew });
  else if (command === 'start-services') {
    // The other commands don't need the template engine, which is slow to load.
    const { startEnvironmentImages } = await import('./startEnvironmentImages');
    failOn(await startEnvironmentImages());
  } else throw new Error(USAGE);
}

main().catch(error => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
