import { labelsOf } from './labelsOf';

it.each([
  ['max_pages', 'Max pages'],
  ['max-pages', 'Max pages'],
  ['maxPages', 'Max pages'],
  ['amount', 'Amount'],
  ['API_URL', 'API_URL'],
  ['größe', 'größe'],
  ['app.kubernetes.io/name', 'app.kubernetes.io/name'],
  ['Your name', 'Your name'],
])('calls %s “%s”', (name, label) => {
  expect(labelsOf([name])(name)).toBe(label);
});

it('keeps names apart that would get the same label', () => {
  const names = ['max_pages', 'maxPages', 'Amount', 'amount', 'site'];
  expect(names.map(labelsOf(names))).toEqual([
    'max_pages',
    'maxPages',
    'Amount',
    'amount',
    'Site',
  ]);
});
