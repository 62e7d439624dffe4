import { dropIgnoredConditions } from './dropIgnoredConditions';

const pages = [{ title: 'AWS', when: '${{ parameters.aws }}' }];

it("drops a page's condition for a scaffolder that ignores it", () => {
  expect(dropIgnoredConditions(pages, '4.2.0')).toEqual([{ title: 'AWS' }]);
});

it.each(['4.3.0', '4.10.0', undefined])('keeps it for version %s', version => {
  expect(dropIgnoredConditions(pages, version)).toEqual(pages);
});
