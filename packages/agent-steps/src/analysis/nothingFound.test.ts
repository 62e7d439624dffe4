import { expect, it } from 'vitest';
import { A, aRun, page } from '../../test/support/aRun';
import { describeNothingFound, explainNothingFound } from './nothingFound';

it('names each reason once, and the parameters that kept it from seeing more', () => {
  const hiking = page('Hiking', '');
  const facts = aRun(
    { [A]: hiking, [`${A}gone`]: 404, [`${A}all/boots`]: hiking },
    { notFollowed: 48 },
  );
  const text = describeNothingFound(explainNothingFound(facts, 0));
  expect(text.split('\n')).toEqual([
    'The page shows no price: 2 pages of a.example/ (start page, all/boots).',
    'The site answered 404: 1 page of a.example/ (gone).',
    expect.stringContaining('stopped at Max pages (12) with 48 links left'),
    'No screenshots were wanted, because max_captures is 0.',
  ]);
});

it('counts the pages if it has no room to name all', () => {
  const facts = aRun(
    Object.fromEntries(
      Array.from({ length: 500 }, (_, index) => [`${A}page-${index}`, 404]),
    ),
  );
  expect(describeNothingFound(explainNothingFound(facts, 6))).toMatch(
    /^The site answered 404: 500 pages of a\.example\/ \(page-0, .*page-9, …\)\.$/,
  );
});
