import { listFiles } from './listFiles';

it('stops when the steps stored more files than anybody can look at', async () => {
  let asked = 0;
  const store = {
    read: () => Promise.reject(new Error('not asked')),
    async list({ key }: { key: string }, { limit }: { limit: number }) {
      asked += 1;
      return Array.from({ length: Math.min(limit, 100) }, (_, n) => ({
        key: `${key}/${n}`,
        bytes: 1,
        version: '1',
      }));
    },
  };
  const artifacts = Array.from({ length: 1000 }, (_, n) => ({
    nodeId: `${n}`,
    step: 'propose',
    artifact: 'evidence',
    key: `run/${n}`,
  }));
  const { signal } = new AbortController();
  const options = { bucket: 'artifacts', artifacts, limit: 201, signal };
  const files = await listFiles(store, options);
  expect(files.length).toBeGreaterThan(200);
  expect(asked).toBeLessThan(20);
});
