'use strict';
// Bundles the steps into dist/: all that /app of the image holds. It needs Node and nothing else.
const { cp, rename, rm } = require('node:fs/promises');
const path = require('node:path');
const { build } = require('esbuild');

const root = __dirname;
const dist = path.join(root, 'dist');
/** Made here and then moved, so that a step that starts meanwhile never sees half a bundle. */
const draft = path.join(root, `dist.${process.pid}`);

/** Playwright reads files beside its own, so it stays a package: the parts that a client needs. */
async function copyPlaywright() {
  const source = path.dirname(require.resolve('playwright-core/package.json'));
  const target = path.join(draft, 'node_modules/playwright-core');
  const parts =
    /^(lib(?![\\/]vite)|index\.js|package\.json|browsers\.json|LICENSE|NOTICE|ThirdPartyNotices\.txt)/;
  await cp(source, target, {
    recursive: true,
    filter: file => file === source || parts.test(path.relative(source, file)),
  });
}

/** What src/adapters/rasterize.ts reads to draw the chart of a report. */
async function copyChartAssets() {
  const assets = {
    'resvg.wasm': '@resvg/resvg-wasm/index_bg.wasm',
    'font.woff2': '@fontsource/roboto/files/roboto-latin-400-normal.woff2',
    'font.LICENSE': '@fontsource/roboto/LICENSE',
  };
  for (const [name, source] of Object.entries(assets))
    await cp(require.resolve(source), path.join(draft, 'chart', name));
}

async function moveIntoPlace() {
  const old = `${draft}.old`;
  await rename(dist, old).catch(error => {
    if (error.code !== 'ENOENT') throw error;
  });
  await rename(draft, dist);
  await rm(old, { recursive: true, force: true });
}

async function main() {
  const started = Date.now();
  await copyPlaywright();
  await copyChartAssets();
  await build({
    absWorkingDir: root,
    entryPoints: { main: 'src/main.ts', 'dom-worker': 'src/extract/worker.ts' },
    outdir: draft,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    // Libraries tell their errors apart by class name.
    keepNames: true,
    external: ['playwright-core'],
    // Its CommonJS build brings an HTTP client that no step uses, and that loads Node's deprecated `punycode`.
    alias: {
      '@backstage/plugin-permission-common':
        '@backstage/plugin-permission-common/dist/index.esm.js',
    },
    legalComments: 'linked',
    logLevel: 'warning',
  });
  await moveIntoPlace();
  console.log(`agent-steps bundled in ${Date.now() - started} ms`);
}

main().catch(async error => {
  await rm(draft, { recursive: true, force: true });
  console.error(error.message);
  process.exit(1);
});
