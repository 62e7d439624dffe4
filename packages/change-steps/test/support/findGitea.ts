import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { zstdDecompressSync } from 'node:zlib';

const BUILD = 'gitea-1.25.5-h6950dcc_0';
const SHA256 =
  'cc3c56f4561c7ca362adb860708c3b686ff3ecaa31d70242cd59a77dd6c820ec';
const ADVICE = 'Install Gitea, and set GITEA_PATH to the program.';
const ZIP_HEADER_BYTES = 30;

/** A `.conda` file is an uncompressed zip, in which `info-…` follows `pkg-…`. The checksum fixes that layout. */
function extractTar(zip: Buffer): Buffer {
  const name = `pkg-${BUILD}.tar.zst`;
  const nameAt = zip.indexOf(name);
  const start = nameAt + name.length + zip.readUInt16LE(nameAt - 2);
  const end = zip.indexOf(`info-${BUILD}.tar.zst`, start) - ZIP_HEADER_BYTES;
  return zstdDecompressSync(zip.subarray(start, end));
}

async function download(program: string): Promise<void> {
  // The variable with which conda's own clients are pointed at a mirror.
  const host = process.env.CONDA_CHANNEL_ALIAS ?? 'https://conda.anaconda.org';
  const url = `${host}/conda-forge/linux-64/${BUILD}.conda`;
  await mkdir(dirname(program), { recursive: true });
  const draft = await mkdtemp(`${program}.`);
  try {
    const file = join(draft, 'gitea.conda');
    // Unlike fetch, curl uses the machine's proxy.
    await promisify(execFile)('curl', [
      '-fsSL',
      '--retry',
      '3',
      '-o',
      file,
      url,
    ]);
    const zip = await readFile(file);
    if (createHash('sha256').update(zip).digest('hex') !== SHA256) {
      throw new Error('Its checksum is not the pinned one.');
    }
    execFileSync('tar', ['-xf', '-', '-C', draft], { input: extractTar(zip) });
    await rename(join(draft, 'bin/gitea'), program);
  } catch (error) {
    throw new Error(`Can't get Gitea from ${url}. ${error} ${ADVICE}`);
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** Returns `GITEA_PATH`, or else conda-forge's build, which it downloads once. */
export async function findGitea(): Promise<string> {
  if (process.env.GITEA_PATH) return resolve(process.env.GITEA_PATH);
  if (process.platform !== 'linux' || process.arch !== 'x64') {
    throw new Error(`The tests download Gitea only for Linux x64. ${ADVICE}`);
  }
  const cache = resolve(__dirname, '../../../../node_modules/.cache');
  const program = join(cache, 'agent-workloads', BUILD);
  if (!existsSync(program)) await download(program);
  return program;
}
