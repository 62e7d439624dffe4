import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { buildBaseConfig } from '../config/baseConfig';
import { withExample, withoutExample } from '../config/exampleConfig';
import { withBackendLines } from './editBackendIndex';
import { describeMissingVendor, withVendorInImage } from './editDockerfile';
import {
  withDependencies,
  withoutResolutions,
  withResolutions,
} from './editPackageFiles';
import { BACKEND, listBackendPackages, PLUGIN } from './packageNames';
import { isPin, listPins } from './pins';

function twice<T>(change: (value: T) => T, value: T): T {
  const once = change(value);
  expect(change(once)).toEqual(once);
  return once;
}

describe('package.json', () => {
  it("gets each package in Yarn's order", () => {
    const { dependencies = {} } = withDependencies(
      { dependencies: { '@aa/a': '1', '@backstage/cli': '1' } },
      [PLUGIN],
      '^0.1.0',
    );
    expect(Object.keys(dependencies)).toEqual([
      '@aa/a',
      PLUGIN,
      '@backstage/cli',
    ]);
  });

  it('keeps the versions that the Backstage chose, and loses our old tarballs', () => {
    const resolutions = { 'better-sqlite3': '14.0.0', [PLUGIN]: 'file:old' };
    expect(
      withResolutions(
        { resolutions },
        { 'better-sqlite3': '13.2.0', [PLUGIN]: 'file:new' },
      ),
    ).toEqual({
      resolutions: { 'better-sqlite3': '14.0.0', [PLUGIN]: 'file:new' },
    });
  });

  it('loses only the forced versions that follow our packages', () => {
    const own = { react: '18', 'better-sqlite3': '13.2.0' };
    expect(
      withoutResolutions(
        { resolutions: { [PLUGIN]: 'file:a', ...own } },
        isPin,
      ),
    ).toEqual({ resolutions: own });
    expect(
      withoutResolutions(
        { resolutions: { [PLUGIN]: 'file:a', 'better-sqlite3': '13.2.0' } },
        isPin,
      ),
    ).toEqual({});
  });

  it('forces a version only if Backstage would not start without it', () => {
    const signals = '@backstage/plugin-signals-backend';
    const pinned = (dependencies: Record<string, string>, found = {}) =>
      listPins(
        { dependencies },
        {
          lockfile: '',
          nodeVersion: '24.19.0',
          sqliteVersion: '13.3.0',
          ...found,
        },
      ).map(({ name }) => name);
    const sqlite = { 'better-sqlite3': '^12.0.0' };
    expect(pinned(sqlite)).toEqual(['better-sqlite3']);
    expect(pinned(sqlite, { nodeVersion: '22.23.2' })).toEqual([]);
    expect(pinned({ 'better-sqlite3': '^13.0.0' })).toEqual([]);

    const at = (range: string) => ({
      '@backstage/backend-defaults': range,
      [signals]: '^0.3.17',
    });
    const locked = (version: string) => ({
      lockfile: `  resolution: "${signals}@npm:${version}"`,
    });
    expect(
      ['^0.17.5', '^0.18.0', '^0.18.1', '^0.19.0'].map(range =>
        pinned(at(range)),
      ),
    ).toEqual([[signals], [signals], [], []]);
    expect(pinned(at('^0.18.0'), locked('0.3.9'))).toEqual([]);
    expect(pinned(at('^0.18.0'), locked('0.3.21'))).toEqual([signals]);
    expect(pinned({ '@backstage/backend-defaults': '^0.18.0' })).toEqual([]);
  });
});

describe("the backend's index.ts", () => {
  const add = (text: string) => withBackendLines(text, [BACKEND]);

  it('gets only the modules whose plugins the backend has', () => {
    const dependencies = { '@backstage/plugin-search-backend': '1' };
    expect(listBackendPackages({ dependencies })).toEqual([
      BACKEND,
      expect.stringContaining('search-backend-module'),
    ]);
  });

  it.each([
    `// backend.add(import('${BACKEND}'));\n`,
    `/*\nbackend.add(import('${BACKEND}'));\nbackend.start();\n*/\n`,
    "const glob = 'https://a.example/*';\n",
  ])('gets the plugin after %j', before => {
    expect(twice(add, `${before}backend.start(); /* go */\n`)).toBe(
      `${before}backend.add(\n  import('${BACKEND}'),\n);\n\nbackend.start(); /* go */\n`,
    );
  });

  it('is left to people if it has no start', () => {
    expect(() => add('// backend.start();\n')).toThrow('yourself');
  });
});

describe('the Dockerfile', () => {
  it('copies the tarballs in each stage', () => {
    const stage = 'FROM node\nCOPY backstage.json ./\nRUN yarn\n';
    const after = twice(
      withVendorInImage,
      `COPY app/vendor ./a\n${stage}${stage}`,
    );
    expect(after.match(/ vendor \.\/vendor\nRUN yarn/g)).toHaveLength(2);
    expect(describeMissingVendor(after)).toEqual([]);
  });

  it.each(['', 'COPY package.json ./\nRUN yarn\n'])(
    'is left to people if it is %j',
    text => {
      expect(describeMissingVendor(withVendorInImage(text)).join()).toMatch(
        /add this line .*: COPY .* vendor /,
      );
    },
  );
});

describe('the config', () => {
  it.each(['', '  ', '      '])(
    'gets the example in locations that %j indents',
    indent => {
      const text = `app: {}\ncatalog:\n  rules: []\n\n  locations:\n    # ours\n  ${indent}- type: url\n  ${indent}  target: a\nauth: {}\n`;
      const after = twice(withExample, text);
      expect(parse(after).catalog.locations).toMatchObject([
        { type: 'file' },
        { type: 'url' },
      ]);
      expect(withoutExample(after)).toBe(text);
    },
  );

  it('has a Windows path so that YAML reads it whole', () => {
    const kubeconfig = "C:\\Users\\O'Neil #2\\a: $&.yaml";
    expect(
      parse(buildBaseConfig({ kubeconfig })).agentWorkloads.clusters,
    ).toMatchObject([{ kubeconfig }]);
  });
});
