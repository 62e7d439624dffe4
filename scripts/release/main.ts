import { publishPackages } from './publishPackages';
import { findVersionProblems } from './version';
import { writeFiles } from './writeFiles';

const USAGE = `Usage, from the repository's root: npx tsx scripts/release/main.ts COMMAND

  check TAG            checks that everything has the tag's version
  files                writes the manifests and archives to dist/release
  publish [OPTION…]    publishes the packages, with these options for npm`;

const [command, ...args] = process.argv.slice(2);

function check(tag: string): void {
  const problems = findVersionProblems(tag);
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

try {
  if (command === 'check' && args[0]) check(args[0]);
  else if (command === 'files') writeFiles();
  else if (command === 'publish') publishPackages(args);
  else throw new Error(USAGE);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
