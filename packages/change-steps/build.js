'use strict';
// Bundles the steps into dist/main.js: all that /app of the image holds.
const { rename } = require('node:fs/promises');
const path = require('node:path');
const { build } = require('esbuild');

async function main() {
  // Renamed afterwards, so that a step that starts meanwhile never sees half a bundle.
  const draft = path.join(__dirname, `dist/main.${process.pid}.js`);
  await build({
    absWorkingDir: __dirname,
    entryPoints: ['src/main.ts'],
    outfile: draft,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    logLevel: 'warning',
  });
  await rename(draft, path.join(__dirname, 'dist/main.js'));
}

main().catch(error => {
  console.error(error.message);
  process.exit(1);
});
