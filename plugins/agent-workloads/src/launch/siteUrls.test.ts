import { normalizeUrl, splitSites } from './siteUrls';

it.each([
  [
    'commas',
    'https://a.example/,https://b.example/',
    ['https://a.example/', 'https://b.example/'],
  ],
  [
    'commas and spaces',
    'https://a.example/, https://b.example/;  c.example/x,',
    ['https://a.example/', 'https://b.example/', 'c.example/x'],
  ],
  [
    'a comma in an address',
    'https://a.example/p,1.html',
    ['https://a.example/p,1.html'],
  ],
  [
    'lines',
    'https://a.example/\r\n\r\nb.example',
    ['https://a.example/', 'b.example'],
  ],
  ['signs around it', '<https://a.example/>', ['https://a.example/']],
  [
    'hosts',
    'a.example,b.example;c.example/x,1',
    ['a.example', 'b.example', 'c.example/x,1'],
  ],
  ['a wrong line', 'not an address', ['not an address']],
])('finds each address of a text with %s', (_, pasted, sites) => {
  expect(splitSites(pasted)).toEqual({ sites, others: [] });
});

it('takes the addresses of a table, and says what it left out', () => {
  expect(splitSites('Shop A\thttps://a.example/\nShop B\tb.example')).toEqual({
    sites: ['https://a.example/', 'b.example'],
    others: ['Shop', 'A', 'Shop', 'B'],
  });
});

it.each([
  ['shop.example/a', 'https://shop.example/a'],
  ['shop.example:8080', 'https://shop.example:8080'],
  ['HTTPS://Shop.Example/A', 'https://shop.example/A'],
  ['https://müller.example/', 'https://xn--mller-kva.example/'],
  ['https://a.example?x=1', 'https://a.example/?x=1'],
  ['https://a.example/café?q=ü', 'https://a.example/caf%C3%A9?q=%C3%BC'],
  ['http://localhost:3000/x', 'http://localhost:3000/x'],
  ['https://shop.example/a,', 'https://shop.example/a'],
  ['<https://a.example/>', 'https://a.example/'],
  ['(a.example/b_(c)),', 'https://a.example/b_(c)'],
  ['https://a.example/b_(c)', 'https://a.example/b_(c)'],
  ['http://[::1]/x', 'http://[::1]/x'],
  ['https://user@a.example/', 'https://user@a.example/'],
  ['https://a%2eexample/', 'https://a%2eexample/'],
  ['not an address', 'not an address'],
  ['', ''],
])('means by %j the address %j', (typed, address) => {
  expect(normalizeUrl(typed)).toBe(address);
});
