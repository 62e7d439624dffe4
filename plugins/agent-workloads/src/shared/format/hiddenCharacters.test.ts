import { removeHidden, spellOutHidden } from './hiddenCharacters';

it.each([
  ['2026-12-31\n', '2026-12-31<line break>', '2026-12-31'],
  ['2026-12-31\r\n', '2026-12-31<CR><line break>', '2026-12-31'],
  ['\tmain   ', '<tab>main<space>×3', 'main'],
  [' ', '<space>', ''],
  ['v1\u200b.2', 'v1<U+200B>.2', 'v1.2'],
  ['\ufeffprod \u200b', '<U+FEFF>prod <U+200B>', 'prod'],
  ['--force\u00a0now', '--force<U+00A0>now', '--force now'],
  ['pro\u200dd', 'pro<U+200D>d', 'prod'],
  ['12\ufe0f', '12<U+FE0F>', '12'],
  ['a\u202eb', 'a<U+202E>b', 'ab'],
  ['👍\u{e0061}', '👍<U+E0061>', '👍'],
  ['web-1\u200b\nweb-2\n', 'web-1<U+200B>\nweb-2\n', 'web-1\nweb-2\n'],
])('shows %j as %j, and cleans it to %j', (value, shown, cleaned) => {
  expect(spellOutHidden(value)).toBe(shown);
  expect(removeHidden(value)).toBe(cleaned);
});

it.each([
  '',
  'two words\tand a tab',
  '  indented:\r\n    - line\r\n',
  '👩🏽\u200d💻 ❤\ufe0f 🏳\ufe0f\u200d🌈 1\ufe0f\u20e3',
  '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}',
  'می\u200cخواهم',
  'क्\u200dष ශ්\u200dරී അവന്\u200d',
  'שלום!\u200f',
  'ภาษา\u200bไทย',
  '山田\u3000太郎 葛\u{e0100}',
])('leaves %j alone', value => {
  expect(spellOutHidden(value)).toBe(value);
  expect(removeHidden(value)).toBe(value);
});
