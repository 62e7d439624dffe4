import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { KEY } from './startMeter';
import { listen } from './stubProvider';

const MANIFEST = join(
  __dirname,
  '../../../../templates/pipeline-environment/skeleton/services/{% if values.installLitellm %}litellm{% endif %}/litellm.yaml',
);

/** A part of the template's ConfigMap, without its indentation. */
function readPart(pattern: RegExp): string {
  const [part = ''] = pattern.exec(fs.readFileSync(MANIFEST, 'utf8')) ?? [];
  return part.replace(/^ {4}/gm, '');
}

/**
 * Starts the program in LITELLM with the settings and the key check of the environment template. `KEY` is the key of
 * the steps. `callbacks` is Python that defines `callback`.
 */
export async function startLitellm(
  models: Record<string, { model: string; api_base: string }>,
  callbacks?: string,
) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'litellm-'));
  const list = Object.entries(models).map(([name, params]) => ({
    model_name: name,
    litellm_params: { ...params, api_key: 'os.environ/UPSTREAM_API_KEY' },
  }));
  const config = readPart(
    /^ {4}litellm_settings:.*?(?=^ {2}auth.py)/ms,
  ).replace('\n', callbacks ? '\n  callbacks: callbacks.callback\n' : '\n');
  for (const [name, text] of Object.entries({
    'config.yaml': `model_list: ${JSON.stringify(list)}\n${config}`,
    'auth.py': readPart(/(?<=auth.py: \|\n).*?(?=^---)/ms),
    'callbacks.py': callbacks ?? '',
  }))
    fs.writeFileSync(join(folder, name), text);
  const { url, close } = await listen(() => {});
  close();
  const { port } = new URL(url);
  const litellm = spawn(
    process.env.LITELLM ?? '',
    ['--config', 'config.yaml', '--host', '127.0.0.1', '--port', port],
    {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'inherit'],
      env: {
        PATH: process.env.PATH,
        LITELLM_LOCAL_MODEL_COST_MAP: 'True',
        LITELLM_MODE: 'PRODUCTION',
        LITELLM_MASTER_KEY: 'sk-the-master-key',
        STEPS_API_KEY: KEY,
        UPSTREAM_API_KEY: 'key',
      },
    },
  );
  const stop = () => {
    litellm.kill('SIGKILL');
    fs.rmSync(folder, { recursive: true });
  };
  await vi
    .waitFor(() => fetch(`${url}/health/liveliness`), {
      timeout: 170_000,
      interval: 500,
    })
    .catch(error => {
      stop();
      throw error;
    });
  return { url, folder, stop };
}
