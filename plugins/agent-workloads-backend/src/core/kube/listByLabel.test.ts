import { InMemoryCache } from '../../testUtils/InMemoryCache';
import { listByLabel } from './listByLabel';

const anObject = (name: string, colour: string, namespace = 'demo') => ({
  metadata: {
    uid: name,
    name,
    namespace,
    resourceVersion: '1',
    creationTimestamp: '2026-11-23T12:00:00Z',
    labels: { colour },
  },
});

it('follows what the cache has, and reads no other objects', () => {
  const cache = new InMemoryCache();
  const blue = () =>
    listByLabel(cache, {
      namespace: 'demo',
      label: 'colour',
      value: 'blue',
    }).map(({ metadata }) => metadata.name);
  cache.receive(anObject('a', 'blue'), false);
  cache.receive(anObject('other', 'blue', 'elsewhere'), false);
  expect(blue()).toEqual(['a']);
  const list = jest.spyOn(cache, 'list');
  cache.receive(anObject('b', 'blue'), false);
  cache.receive(anObject('c', 'red'), false);
  expect(blue()).toEqual(['a', 'b']);
  cache.receive(anObject('a', 'red'), false);
  cache.receive(anObject('b', 'blue'), true);
  expect(blue()).toEqual([]);
  expect(list).not.toHaveBeenCalled();
});
