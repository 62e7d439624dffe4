import { spawnSync } from 'node:child_process';
import type { FileVersion } from '../cluster/ManifestHistory';

const SOURCES = [
  'install/*.yaml',
  'plugins/agent-workloads-common/crds',
  'examples/approvals/pipeline.yaml',
];

/** Every version of the manifests in the checkout's history, the newest first. */
export function readManifestHistory(root: string): FileVersion[] {
  const runGit = (args: string[], input?: string): string =>
    spawnSync('git', args, {
      cwd: root,
      input,
      encoding: 'latin1',
      maxBuffer: Infinity,
    }).stdout ?? '';
  if (runGit(['rev-parse', '--is-shallow-repository']).trim() !== 'false')
    console.warn(
      "This checkout lacks its Git history, so the installer won't upgrade older manifests. To change that, run `git fetch --unshallow`, and pack again.",
    );
  const log = runGit([
    'log',
    '--format=%ct',
    '--raw',
    '--no-abbrev',
    '--no-renames',
    '--',
    ...SOURCES,
  ]);
  let time = 0;
  const blobs = log.split('\n').flatMap(line => {
    if (/^\d+$/.test(line)) time = Number(line);
    const id = /^:\d+ \d+ \w+ (\w+) [AM]\t/.exec(line)?.[1];
    return id ? [{ time, id }] : [];
  });
  const [, ...texts] = runGit(
    ['cat-file', '--batch'],
    blobs.map(({ id }) => `${id}\n`).join(''),
  ).split(/^[0-9a-f]{40,} (?:blob \d+|missing)\n/m);
  return blobs.map((blob, index) => ({
    time: blob.time,
    text: Buffer.from(texts[index] ?? '', 'latin1').toString(),
  }));
}
