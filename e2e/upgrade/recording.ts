import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliCompressSync, constants, brotliDecompressSync } from 'node:zlib';
import { postgresAccount } from '@agent-workloads/dev-cluster/src/services/postgres/account';

/** The copies of PostgreSQL's catalog are far apart in the archive. */
const WINDOW = 27;
/** The product writes these at each start. Most of them have absolute paths. */
const REWRITTEN = [
  './docs',
  './repositories',
  'chrome',
  'cluster.json',
  'cluster.lock',
  'kubeconfig',
  'logs',
  'pids',
  'pods/*/root',
  'postgres/postmaster.opts',
  'postgres/pg_stat/*',
  'pg_internal.init',
  '*_fsm',
  '*_vm',
];

/** Packs the data folder of a stopped product. */
export function pack(dataDir: string, file: string): void {
  const tar = execFileSync(
    'tar',
    [
      '-cf',
      '-',
      '--numeric-owner',
      ...REWRITTEN.map(name => `--exclude=${name}`),
      '-C',
      dataDir,
      '.',
    ],
    { maxBuffer: 2 ** 30 },
  );
  const packed = brotliCompressSync(tar, {
    params: {
      [constants.BROTLI_PARAM_LARGE_WINDOW]: 1,
      [constants.BROTLI_PARAM_LGWIN]: WINDOW,
      [constants.BROTLI_PARAM_SIZE_HINT]: tar.length,
    },
  });
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, packed);
}

export function unpack(file: string, dataDir: string): void {
  const tar = brotliDecompressSync(readFileSync(file), {
    params: { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: 1 },
  });
  const unpacked = join(dataDir, 'recording.tar');
  writeFileSync(unpacked, tar);
  execFileSync('tar', ['-xf', unpacked, '--no-same-owner', '-C', dataDir]);
  rmSync(unpacked);
  const postgres = join(dataDir, 'postgres');
  const { owner } = postgresAccount([postgres]);
  if (owner)
    execFileSync('chown', ['-R', `${owner.uid}:${owner.gid}`, postgres]);
}
