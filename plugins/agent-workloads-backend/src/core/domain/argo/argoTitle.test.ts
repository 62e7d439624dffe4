import { readArgoTitle } from './argoTitle';

describe('readArgoTitle', () => {
  it.each([
    ['## **Deploy** `orders` to _eu_', 'Deploy orders to eu'],
    ['**[#12](https://example.com/12)**: ship', '#12: ship'],
    ['[eu] db_main_eu at * * * * *', '[eu] db_main_eu at * * * * *'],
    ['Delete `__cache__`', 'Delete __cache__'],
    ['Deploy\r\norders\u0007\u202e\n', 'Deploy orders'],
    ['🚀'.repeat(201), `${'🚀'.repeat(199)}…`],
    [' \n', undefined],
  ])('reads title %#', (title, want) => {
    const annotations = { 'workflows.argoproj.io/title': title };
    expect(readArgoTitle({ annotations })).toBe(want);
  });
});
