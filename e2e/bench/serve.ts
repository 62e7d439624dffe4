import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const SOURCE = '../../plugins/agent-workloads/dev/measured/page.tsx';
const CONFIG = {
  app: { title: 'Measured', baseUrl: 'http://localhost' },
  backend: { baseUrl: 'http://localhost' },
};

const PAGE = `<!doctype html>
<html lang="en">
  <meta charset="utf-8" />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <title>Log of a run</title>
  <link rel="stylesheet" href="/styles.css" />
  <div id="root"></div>
  <script type="module" src="/page.js"></script>
</html>`;

/** Builds the page as production code and serves it from memory. */
export async function servePage(): Promise<{
  url: string;
  stop(): Promise<void>;
}> {
  const { outputFiles } = await build({
    entryPoints: {
      page: fileURLToPath(new URL(SOURCE, import.meta.url)),
      styles: '@backstage/ui/css/styles.css',
    },
    outdir: '/',
    write: false,
    bundle: true,
    splitting: true,
    format: 'esm',
    minify: true,
    jsx: 'automatic',
    alias: { stream: 'stream-browserify' },
    define: {
      global: 'globalThis',
      Buffer: 'Uint8Array',
      'process.env.NODE_ENV': '"production"',
      'process.env.APP_CONFIG': JSON.stringify([
        { context: 'measured', data: CONFIG },
      ]),
      'process.env': '{}',
    },
    loader: { '.svg': 'dataurl' },
    logLevel: 'error',
  });
  const files = new Map(outputFiles.map(file => [file.path, file.contents]));
  const server = createServer((request, response) => {
    const file = files.get(request.url ?? '');
    const type = request.url?.endsWith('.css') ? 'text/css' : 'text/javascript';
    response.setHeader('content-type', file ? type : 'text/html');
    response.end(file ?? PAGE);
  });
  await new Promise<void>(done => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}/`,
    stop: () => new Promise(done => server.close(() => done())),
  };
}
