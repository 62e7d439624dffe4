import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { ensureHostNode } from '../../scripts/lib/hostNode';
import { toolsFor } from '../../scripts/lib/toolchain';
import { readCodeBlocks } from '../readCodeBlocks';
import { chooseVersion } from './chooseVersion';

export const ROOT = join(__dirname, '../..');
const { HOSTS_DIR } = process.env;

/** A folder outside the checkout, so that Node can't fall back to the repository's newer packages. */
export class Workspace {
  /** A copy of the working tree, because RHDH's export overwrites the plugins' builds. */
  readonly clone: string;

  private constructor(readonly folder: string) {
    this.clone = join(folder, 'clone');
  }

  static async create(): Promise<Workspace> {
    const folder = HOSTS_DIR
      ? resolve(HOSTS_DIR)
      : await mkdtemp(join(tmpdir(), 'agent-workloads-hosts-'));
    const releases = join(ROOT, '.yarn/releases');
    const [yarn] = await readdir(releases);
    await mkdir(join(folder, 'bin'), { recursive: true });
    await writeFile(
      join(folder, 'bin/yarn'),
      `#!/bin/sh\nexec node "${releases}/${yarn}" "$@"\n`,
      { mode: 0o755 },
    );
    return new Workspace(folder);
  }

  /** Runs a shell script with the hosts' Node.js. Global npm packages are installed into this workspace. */
  async run(script: string, cwd: string): Promise<string> {
    const host = toolsFor(await ensureHostNode());
    const env = {
      ...host.env,
      PATH: [join(this.folder, 'bin'), host.env.PATH].join(delimiter),
      npm_config_prefix: this.folder,
      YARN_NODE_LINKER: 'node-modules',
      YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
    };
    // Both variables change how plugins are bundled, and a reader of the guide has neither.
    const args = ['-ec', `unset CI NODE_ENV\n${script}`];
    const { stdout } = await promisify(execFile)('bash', args, {
      cwd,
      env,
      maxBuffer: Infinity,
    }).catch((error: Error & { stdout: string }) => {
      throw new Error(`${error.message}\n${error.stdout.slice(-5000)}`);
    });
    return stdout;
  }

  /** Packs the plugins as npm gets them, and returns the folder of the tarballs. */
  async packPlugins(): Promise<string> {
    const tarballs = join(this.clone, 'tarballs');
    if (existsSync(join(tarballs, 'resolutions.json'))) return tarballs;
    const files = await this.run(
      'git ls-files -z --cached --others --exclude-standard',
      ROOT,
    );
    for (const file of files.split('\0'))
      if (file && existsSync(join(ROOT, file)))
        await cp(join(ROOT, file), join(this.clone, file));
    await this.run('npm run pack', this.clone);
    return tarballs;
  }

  /** Runs the RHDH guide's commands for the export, and returns the folder of the tarballs. */
  async exportPlugins(): Promise<string> {
    const tarballs = join(await this.packPlugins(), 'hub');
    if (existsSync(tarballs)) return tarballs;
    const script = readCodeBlocks('how-to/other-ways-to-install.md', 'sh')
      // The others need a cluster, or belong to another way to install.
      .filter(code => /rhdh-cli|dist-dynamic/.test(code))
      .join('')
      .replace(/(?<=\/cli@)\S+/, version =>
        chooseVersion('@red-hat-developer-hub/cli', version),
      );
    await this.run(script, this.clone);
    return tarballs;
  }

  async remove(): Promise<void> {
    if (!HOSTS_DIR) await rm(this.folder, { recursive: true, force: true });
  }
}
