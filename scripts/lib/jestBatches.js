'use strict';
/**
 * The Jest config of `npm test`: Backstage's config, with the plugins' test files joined into batches. Jest loads
 * Backstage anew for every file, which takes longer than most tests. The files of a batch share one sandbox, like
 * Vitest's `isolate: false`, so a test must restore the globals that it changes.
 */
const fs = require('node:fs');
const { basename, dirname, join, relative } = require('node:path');
const { EXHAUSTIVE_TAG, getNamePattern } = require('./exhaustiveTests');
const { inRoot, root } = require('./settings');

const IS_EXHAUSTIVE = Boolean(process.env.AGENT_WORKLOADS_EXHAUSTIVE);
/** Jest starts with the batches that were slowest, which it knows by their paths. */
const BATCHES_DIR = inRoot(
  '.cache/jest-batches',
  IS_EXHAUSTIVE ? 'exhaustive' : '',
);
/** Small enough to keep two workers busy until the end. */
const MAX_FILES_PER_BATCH = IS_EXHAUSTIVE ? 8 : 48;
/** On import, it registers a hook that stops test backends. That hook must cover the whole batch. */
const BACKEND_TEST_UTILS = '@backstage/backend-test-utils';

const isNeeded = file =>
  !IS_EXHAUSTIVE || fs.readFileSync(file, 'utf8').includes(EXHAUSTIVE_TAG);

/** A mock can't replace a module that another file of the batch has loaded, so such a file runs alone. */
const mocksModules = file =>
  /^jest\.mock\(/m.test(fs.readFileSync(file, 'utf8'));

function splitEvenly(files) {
  const count = Math.ceil(files.length / MAX_FILES_PER_BATCH);
  const size = Math.ceil(files.length / count);
  return Array.from({ length: count }, (_, index) =>
    files.slice(index * size, (index + 1) * size),
  );
}

function renderBatch(files, preloads) {
  const load = module => `require(${JSON.stringify(module)});`;
  const title = file => JSON.stringify(relative(root, file));
  return [
    ...preloads.map(load),
    ...files.map(file => `describe(${title(file)}, () => { ${load(file)} });`),
  ].join('\n');
}

/** Writes the batches of a project, and returns the project with these as its tests. */
function batchProject(project) {
  const { rootDir, testMatch } = project;
  const packageDir = dirname(rootDir);
  const { devDependencies = {} } = require(join(packageDir, 'package.json'));
  const preloads =
    BACKEND_TEST_UTILS in devDependencies ? [BACKEND_TEST_UTILS] : [];
  const files = fs
    .globSync(testMatch, { cwd: rootDir })
    .map(file => join(rootDir, file))
    .filter(isNeeded)
    .sort();
  const dir = join(BATCHES_DIR, basename(packageDir));
  fs.rmSync(dir, { recursive: true, force: true });
  fs.mkdirSync(dir, { recursive: true });
  const batches = [
    ...splitEvenly(files.filter(file => !mocksModules(file))),
    ...files.filter(mocksModules).map(file => [file]),
  ];
  batches.forEach((batch, index) =>
    fs.writeFileSync(
      join(dir, `${index + 1}.test.js`),
      renderBatch(batch, preloads),
    ),
  );
  return { ...project, roots: [rootDir, dir], testMatch: [`${dir}/*.test.js`] };
}

/** By default, SWC rewrites private fields and other syntax that Node.js runs faster itself. */
function withCurrentSyntax(transformer) {
  if (!Array.isArray(transformer)) return transformer;
  const [path, options] = transformer;
  return [path, { ...options, jsc: { ...options.jsc, target: 'es2022' } }];
}

const tuneProject = project => ({
  ...project,
  testEnvironment: require.resolve('./jestEnvironment'),
  testEnvironmentOptions: {
    ...project.testEnvironmentOptions,
    base: project.testEnvironment,
  },
  transform: Object.fromEntries([
    ['/node_modules/.*\\.[cm]?js$', require.resolve('./jestLibraryTransform')],
    ...Object.entries(project.transform).map(([pattern, transformer]) => [
      pattern,
      withCurrentSyntax(transformer),
    ]),
  ]),
});

module.exports = async () => {
  const config = await require('@backstage/cli/config/jest');
  return {
    ...config,
    testNamePattern: getNamePattern(IS_EXHAUSTIVE),
    reporters: ['default', require.resolve('./jestProgress')],
    projects: config.projects
      .map(tuneProject)
      .map(project =>
        IS_EXHAUSTIVE || project.rootDir.startsWith(inRoot('plugins'))
          ? batchProject(project)
          : project,
      ),
  };
};
