import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { cannotStart } from '../Program';

/** A script that starts the browser with its own libraries and fonts. */
const LAUNCHER = 'chrome.sh';

// The package unpacks to TMPDIR. A separate process has its own TMPDIR.
const UNPACK =
  "require('@sparticuz/chromium').default.executablePath().then(console.log)";
const NODE_RUNTIME = 'nodejs26.x'; // with this value, the package includes NSS and NSPR

const launcher = (cacheDir: string) => `#!/bin/sh
export LD_LIBRARY_PATH='${join(cacheDir, 'al2023/lib')}'
export FONTCONFIG_PATH='${join(cacheDir, 'fonts')}'
exec '${join(cacheDir, 'chromium')}' "$@"
`;

/** The file of the package uses fixed folders under /tmp. Without the alias, `monospace` is a proportional font. */
const fontsConfig = (cacheDir: string) => `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "fonts.dtd">
<fontconfig>
  <dir>${join(cacheDir, 'fonts')}</dir>
  <dir>/usr/share/fonts</dir>
  <alias binding="same">
    <family>monospace</family>
    <prefer>
      <family>DejaVu Sans Mono</family>
      <family>Liberation Mono</family>
      <family>Noto Sans Mono</family>
    </prefer>
  </alias>
  <cachedir>${join(cacheDir, 'fonts-cache')}</cachedir>
</fontconfig>
`;

/**
 * Unpacks the browser once and returns the program to start. It unpacks to a temporary folder and moves it, so that
 * `cacheDir` is complete or missing.
 */
export async function unpackChromium(cacheDir: string): Promise<string> {
  const program = join(cacheDir, LAUNCHER);
  if (existsSync(program)) return program;
  mkdirSync(dirname(cacheDir), { recursive: true });
  const draft = mkdtempSync(`${cacheDir}.`);
  try {
    await promisify(execFile)(process.execPath, ['-e', UNPACK], {
      cwd: dirname(__filename),
      env: {
        PATH: process.env.PATH,
        TMPDIR: draft,
        AWS_LAMBDA_JS_RUNTIME: NODE_RUNTIME,
      },
    });
    writeFileSync(join(draft, 'fonts/fonts.conf'), fontsConfig(cacheDir));
    writeFileSync(join(draft, LAUNCHER), launcher(cacheDir), { mode: 0o755 });
    if (!existsSync(program)) {
      rmSync(cacheDir, { recursive: true, force: true });
      renameSync(draft, cacheDir);
    }
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw cannotStart('Chrome', stderr || message);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return program;
}
