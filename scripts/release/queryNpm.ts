import { spawnSync } from 'node:child_process';

/** Runs an npm command that only reads. Returns undefined if the registry answers 404, and throws on any other failure. */
export function queryNpm<T>(args: readonly string[]): T | undefined {
  const { status, stdout, stderr, error } = spawnSync(
    'npm',
    [...args, '--json'],
    { encoding: 'utf8' },
  );
  if (error) throw error;
  // `npm view` prints nothing for a package without a latest version.
  if (status === 0) return stdout.trim() ? JSON.parse(stdout) : undefined;
  if (/"code":\s*"E404"/.test(stdout)) return undefined;
  // Options are left out, because they can hold a token.
  const command = args.filter(arg => !arg.startsWith('-')).join(' ');
  throw new Error(`\`npm ${command}\` failed:\n${stderr || stdout}`);
}
