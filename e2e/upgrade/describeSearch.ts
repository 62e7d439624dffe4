import { describe, expect, it } from 'vitest';
import type { People } from '../Person';
import { FAILED_LAUNCH } from './failedRuns/story';
import { FIRST, UP_TO_0_4 } from './releases';

/** Up to 0.7.0, the archive stored no names of parameters for the search, and at first no values either. */
export function describeSearch(file: string, getPeople: () => People): void {
  async function search(q: string): Promise<string[]> {
    const query = { q, archived: true, limit: 100 };
    const { items } = await getPeople().adam.client.listWorkloads(query);
    return items.map(({ name }) => name);
  }

  describe.concurrent('the search in History', () => {
    it('finds a run by its objective', async () => {
      expect(await search('open complaints')).not.toEqual([]);
    });

    if (file !== FIRST)
      it("finds an agent's run by a value, and only under its own name", async () => {
        expect(await search('max_captures=0')).toContain('report');
        expect(await search('max_pages=0')).not.toContain('report');
      });

    if (!UP_TO_0_4.includes(file))
      it('finds a run of a connected namespace by a value, and only under its own name', async () => {
        expect(await search('1.1.0')).toContain(FAILED_LAUNCH.name);
        expect(await search('version=1.1.0')).toContain(FAILED_LAUNCH.name);
        expect(await search('stack=1.1.0')).toEqual([]);
      });
  });
}
