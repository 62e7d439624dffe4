import { aWorkload } from '../../../dev/examples';
import { parseSourceRef } from '../../launch/initialForm';
import { createLinks } from './useLinks';

it('tells apart archived runs of one name, also on the launch page', () => {
  const links = createLinks('/runs');
  const live = aWorkload(0, { name: 'first', uid: 'new' });
  const archived = { ...live, uid: 'old', archived: true };
  const page = `/runs/${live.cluster}/${live.namespace}/first`;
  expect(links.workload(live)).toBe(page);
  expect(links.workload(archived)).toBe(`${page}?uid=old`);
  expect(links.gate(archived, { nodeId: 'g' })).toBe(
    `${page}/gate?uid=old&gate=g`,
  );
  const { searchParams } = new URL(links.launchAgain(archived), 'http://a');
  expect(parseSourceRef(searchParams)).toMatchObject({
    name: 'first',
    uid: 'old',
  });
});
