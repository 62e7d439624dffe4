import { expect, it } from 'vitest';
import { extractContent } from './extractContent';

const convert = (html: string, maxLength = 1000) =>
  extractContent({
    html: Buffer.from(html),
    contentType: 'text/html',
    source: 'browser',
    maxLength,
  });

it('keeps the columns of a table with spans and empty cells', () => {
  const { markdown } =
    convert(`<table><tr><th></th><th>Solo</th><th>Team</th></tr>
    <tr><td colspan="3">Security</td></tr>
    <tr><td rowspan="2">Logs</td><td colspan="2">a|b</td></tr>
    <tr><td></td><td><p>30</p><p>days</p></td></tr></table>`);
  expect(markdown.split('\n')).toEqual([
    '|  | Solo | Team |',
    '| --- | --- | --- |',
    '| Security |  |  |',
    '| Logs | a\\|b | a\\|b |',
    '| Logs |  | 30 days |',
  ]);
});

it.each([
  ['<i class="fa fa-check-circle"></i>', '✓'],
  ['<span class="material-icons">close</span>', '✗'],
  ['<svg><use href="#icon-tick"/></svg>', '✓'],
  ['<img src="/cross.svg" class="check">', '✗'],
  ['<img src="/check.svg" alt="Not included">', '[image: Not included]'],
  ['<img src="/check-gray.svg">', '[icon: check-gray]'],
  ['<i class="fa fa-user-check"></i>', '[icon: user-check]'],
  ['<s>$20</s> $19<sup>99</sup>', '~~$20~~ $19^99'],
])('reads %s as %s', (html, text) => {
  expect(convert(`<ul><li>${html} Logs</li></ul>`).markdown).toBe(
    `- ${text} Logs`,
  );
});

it('leaves out menus, dialogs and hidden elements, and keeps the small print', () => {
  const { markdown } =
    convert(`<div role="dialog">Sign up</div><p hidden>Old</p><h1>Boards</h1>
    <footer><div><a>Jobs</a><a>Blog</a><a>Help</a></div><p>Prices exclude VAT.</p></footer>`);
  expect(markdown).toBe('# Boards\n\nPrices exclude VAT.');
});

it('cuts a long page between words, and says so', () => {
  expect(convert('<p>one two three four</p>', 15)).toMatchObject({
    markdown: 'one two three',
    isCut: true,
  });
});

const toColumns = (...columns: string[][]) =>
  columns
    .map((cells, x) => {
      const box = (top: number, bottom: number, html: string) =>
        `<div seen-box="${[
          x * 100,
          top,
          x * 100 + 100,
          bottom,
        ]}">${html}</div>`;
      return box(
        0,
        80,
        cells.map((cell, y) => box(y * 20, y * 20 + 20, cell)).join(''),
      );
    })
    .join('');

it('guesses a table that is laid out column by column, but only for the model', () => {
  const { markdown, text } = convert(
    toColumns(
      ['', 'Single sign-on', 'Managed backups', 'Users'],
      ['Solo', '', '✓', '1'],
      ['Team', '✓', '✓', '20'],
    ),
  );
  expect(markdown).toContain(
    '|  | Solo | Team |\n| --- | --- | --- |\n| Single sign-on |  | ✓ |',
  );
  expect(text?.replace(/\s+/g, ' ')).toBe(
    'Single sign-on Managed backups Users Solo ✓ 1 Team ✓ ✓ 20',
  );
});

it('takes cards with their own headings for no table', () => {
  const { markdown } = convert(
    toColumns(
      ['<h3>Free forever</h3>', 'No card needed', 'Start for free', 'Forum'],
      ['<h3>Pro</h3>', '$29', 'Buy Pro', 'Email'],
      ['<h3>Fleet</h3>', '$99', 'Buy Fleet', 'Phone'],
    ),
  );
  expect(markdown).toContain('### Pro\n\n$29\n\nBuy Pro');
});

it('reads an inline grid as a table', () => {
  const cells = ['', 'Solo', 'Team', 'Users', '1', '20'].map((text, index) => {
    const [x, y] = [(index % 3) * 100, Math.floor(index / 3) * 20];
    return `<div seen-box="${[x, y, x + 100, y + 20]}">${text}</div>`;
  });
  const grid = `<div seen-box="0,0,300,40" seen-display="inline">${cells.join(
    '',
  )}</div>`;
  expect(convert(grid).markdown).toContain('| Users | 1 | 20 |');
});

it.each(['noscript', 'noembed', 'noframes'])(
  "leaves out <%s>, which browsers don't show",
  tag => {
    expect(convert(`<${tag}><b>Old</b></${tag}><p>New</p>`).text).toBe('New');
  },
);
