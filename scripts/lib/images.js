'use strict';
/** The container images of a release: their files, their bills of materials, and the program that builds them. */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { run } = require('./commands');
const { step } = require('./progress');
const { inRoot, root } = require('./settings');

/** Each image with the folder of its Dockerfile. */
const IMAGES = {
  'agent-steps': 'packages/agent-steps',
  'change-steps': 'packages/change-steps',
  portal: 'packages/backend',
};
/** These know the same commands `info`, `build` and `push`. */
const BUILDERS = ['docker', 'podman', 'buildah'];
const SBOM_TOOL = '@cyclonedx/yarn-plugin-cyclonedx@3.4.0';

const { packageManager } = require(inRoot('package.json'));
const YARN = inRoot(
  '.yarn/releases',
  `${packageManager.replace('@', '-')}.cjs`,
);

/** Returns the first program that can build images here. */
function findBuilder() {
  const found = BUILDERS.find(
    name => spawnSync(name, ['info'], { stdio: 'ignore' }).status === 0,
  );
  if (found) return found;
  throw new Error(
    `None of ${BUILDERS.join(
      ', ',
    )} answers on this machine. Install or start one of them; \`docker info\` says what is wrong. For another program, run \`npm run images -- --prepare\` and give it the Dockerfiles in ${Object.values(
      IMAGES,
    ).join(', ')}.`,
  );
}

/**
 * Bundles the backend with the pages as Backstage describes it, and installs what it needs at run time. None of these
 * packages is native code, so they fit every Node.
 */
async function preparePortal({ tools, logsDir, signal }) {
  const image = inRoot(IMAGES.portal, 'dist/image');
  const yarn = (name, args, cwd) =>
    run(tools.node, [YARN, ...args], {
      cwd,
      env: {
        ...tools.env,
        // Tests set another one, and it chooses the browsers of the pages.
        NODE_ENV: 'production',
        // The copy has no yarn of its own.
        YARN_IGNORE_PATH: '1',
      },
      logFile: join(logsDir, `${name}.log`),
      signal,
    });
  await step('bundling the portal', () =>
    yarn('portal-bundle', ['workspace', 'backend', 'build'], root),
  );
  await step("installing the portal's packages", async () => {
    fs.rmSync(image, { recursive: true, force: true });
    fs.mkdirSync(image);
    await run('tar', ['-xzf', join(image, '../bundle.tar.gz'), '-C', image], {
      logFile: join(logsDir, 'portal-files.log'),
      signal,
    });
    for (const file of ['.yarnrc.yml', 'backstage.json'])
      fs.copyFileSync(inRoot(file), join(image, file));
    const focus = ['workspaces', 'focus', '--all', '--production'];
    await yarn('portal-packages', focus, image);
  });
}

/** Writes which npm packages are in an image, in the format CycloneDX. Returns the file. */
async function writeSbom(name, tag, { tools, logsDir, signal }) {
  const file = inRoot('dist', `${name}-${tag}.cdx.json`);
  fs.mkdirSync(inRoot('dist'), { recursive: true });
  await step(`listing the packages of ${name}`, () =>
    run(
      tools.node,
      [
        ...[YARN, 'dlx', '--quiet', SBOM_TOOL],
        ...['--production', '--output-reproducible', '--output-file', file],
      ],
      {
        cwd: inRoot(IMAGES[name]),
        env: tools.env,
        logFile: join(logsDir, `sbom-${name}.log`),
        signal,
      },
    ),
  );
  return file;
}

/** Builds an image, and pushes it if `push` is set. `node` replaces the image that it starts from. */
async function buildImage(name, ref, { builder, node, push, logsDir, signal }) {
  const call = (what, args) =>
    step(`${what} ${ref}`, () =>
      run(builder, args, {
        logFile: join(logsDir, `image-${name}.log`),
        signal,
      }),
    );
  const base = node ? ['--build-arg', `NODE=${node}`] : [];
  await call('building', [
    'build',
    ...base,
    '--tag',
    ref,
    inRoot(IMAGES[name]),
  ]);
  if (push) await call('pushing', ['push', ref]);
}

module.exports = { IMAGES, buildImage, findBuilder, preparePortal, writeSbom };
