import timers from 'node:timers/promises';
import { mockServices } from '@backstage/backend-test-utils';
import { NotModifiedError } from '@backstage/errors';
import { locateFolder, readEnvironmentFiles } from './locateFolder';
import { RepositoryReader } from './RepositoryReader';

let pause: jest.SpyInstance;
beforeEach(() => {
  pause = jest.spyOn(timers, 'setTimeout').mockResolvedValue(undefined);
});
afterEach(() => pause.mockRestore());

const REPOSITORY = {
  provider: 'github',
  repoUrl: '',
  url: 'https://github.com/acme/gitops',
} as const;
const LARGE = 'x'.repeat(21_000_000);

function aHost(files: Record<string, string | Buffer>) {
  const state = { commit: 'first', downloads: 0, refusals: 0 };
  const logger = mockServices.logger.mock();
  const urlReader = mockServices.urlReader.mock({
    async readTree(_, { etag, filter } = {}) {
      if (etag === state.commit) throw new NotModifiedError();
      if (state.refusals-- > 0) throw new Error('x, 429 Too Many Requests');
      state.downloads += 1;
      return {
        etag: state.commit,
        archive: jest.fn(),
        dir: jest.fn(),
        files: async () =>
          Object.entries(files)
            .filter(([path, text]) => filter?.(path, { size: text.length }))
            .map(([path, text]) => ({
              path,
              content: async () => Buffer.from(text),
            })),
      };
    },
  });
  const reader = new RepositoryReader(mockServices.rootConfig(), urlReader);
  const read = (namespace: string, unattended = false) =>
    readEnvironmentFiles(
      isWanted =>
        reader.readFiles(REPOSITORY, isWanted, { logger, unattended }),
      { cluster: 'prod', namespace },
    );
  return { state, logger, reader, read };
}

it('downloads each commit once', async () => {
  const { state, read } = aHost({
    'environments/prod/a/quota.yaml': 'a',
    'environments/prod/b/quota.yaml': 'b',
  });
  const folders = await Promise.all([read('a'), read('b')]);
  expect(folders.map(files => [...files.values()])).toEqual([['a'], ['b']]);
  expect(state.downloads).toBe(1);
  state.commit = 'second';
  await read('a');
  expect(state.downloads).toBe(2);
});

it("names a manifest that isn't UTF-8, but isn't stopped by other such files", async () => {
  const latin = Buffer.from('# Müller\n', 'latin1');
  const { read } = aHost({
    'catalog-info.yaml': latin,
    'environments/prod/a/notes.md': latin,
    'environments/prod/b/kustomization.yaml': latin,
  });
  expect((await read('a')).has('environments/prod/a/notes.md')).toBe(true);
  await expect(read('b')).rejects.toThrow(
    "environments/prod/b/kustomization.yaml in the repository can't be read: it is not UTF-8. Save it as UTF-8",
  );
});

it("ignores other applications' files, and names a needed one that is too large", async () => {
  const { read } = aHost({
    'catalog-info.yaml': `a: &a b\nc: [${Array(120).fill('*a')}]`,
    'kustomization.yaml': '',
    'services/shop/all.yaml': LARGE,
    'environments/prod/a/company/all.yaml': LARGE,
    'environments/prod/b/quota.yaml': LARGE,
  });
  expect(
    locateFolder(await read('a'), { cluster: 'prod', namespace: 'a' }),
  ).toBe('environments/prod/a');
  await expect(read('b')).rejects.toThrow('environments/prod/b/quota.yaml');
});

it("reads the root of an environment's own repository", async () => {
  const { state, read } = aHost({
    'catalog-info.yaml':
      'metadata: { annotations: { agent-workloads.io/cluster: prod, agent-workloads.io/namespace: a } }',
    'kustomization.yaml': '',
    'services/opa/opa.yaml': '',
  });
  expect((await read('a')).has('services/opa/opa.yaml')).toBe(true);
  expect(state.downloads).toBe(1);
});

it('waits for a rate limit, unless its caller does', async () => {
  const { state, logger, read } = aHost({});
  state.refusals = 2;
  await expect(read('a', true)).rejects.toThrow('rate limit');
  await read('a');
  expect(logger.warn).toHaveBeenCalledWith(
    `Waiting 1 min for the rate limit of ${REPOSITORY.url}`,
  );
});

it.each([
  ['403 Forbidden', /may not read it, or the host limits its requests/],
  ['404 Not Found', /Check that it has a commit/],
])('names the possible causes of %s', async (status, advice) => {
  const urlReader = mockServices.urlReader.mock({
    readTree: () =>
      Promise.reject(new Error(`Request failed for x, ${status}`)),
  });
  const reader = new RepositoryReader(mockServices.rootConfig(), urlReader);
  const logger = mockServices.logger.mock();
  await expect(
    reader.readFiles(REPOSITORY, () => true, { logger }),
  ).rejects.toThrow(advice);
});

it("waits before a pull request that GitHub.com wouldn't take", async () => {
  const { reader, logger } = aHost({});
  for (let count = 0; count < 4; count++)
    await reader.writes.reserve(REPOSITORY, 16, { logger });
  pause.mockRejectedValueOnce(new Error('It waited'));
  await expect(
    reader.writes.reserve(REPOSITORY, 16, { logger }),
  ).rejects.toThrow('It waited');
});
