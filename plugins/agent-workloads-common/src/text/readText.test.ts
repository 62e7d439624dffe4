import { readText } from './readText';

const MIXED = 'Müller, 12,50 €, 東京, 👍\r\n';
const NOT_UTF_8 = { problem: 'it is not UTF-8. Save it as UTF-8' };
const littleEndian = (text: string) => Buffer.from(text, 'utf16le');
const bigEndian = (text: string) => littleEndian(text).swap16();

describe.each([false, true])('with mayBeCut %s', mayBeCut => {
  it.each([
    ['UTF-8', Buffer.from(MIXED)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${MIXED}`)],
    ['UTF-16LE with a mark', littleEndian(`\ufeff${MIXED}`)],
    ['UTF-16BE with a mark', bigEndian(`\ufeff${MIXED}`)],
  ])('reads %s', (_, bytes) => {
    expect(readText(bytes, { mayBeCut })).toEqual({ text: MIXED });
  });

  it.each(['', 'a', 'a\ufffdb'])('reads %j', text => {
    expect(readText(Buffer.from(text), { mayBeCut })).toEqual({ text });
  });

  it.each([
    ['Windows-1252', Buffer.from('1001;Müller GmbH\n', 'latin1')],
    ['Windows-1252 at the start', Buffer.from('Übersicht\n', 'latin1')],
    ['Shift JIS', Buffer.from('90bf8b818f91', 'hex')],
    ['UTF-16LE without a mark', littleEndian('id,amount\n')],
    ['UTF-16BE without a mark', bigEndian('id,amount\n')],
    ['Cyrillic in UTF-16 without a mark', littleEndian('Номер;Сумма')],
    ['UTF-32 with a mark', Buffer.from('fffe000061000000', 'hex')],
  ])('refuses %s', (_, bytes) => {
    expect(readText(bytes, { mayBeCut })).toEqual(NOT_UTF_8);
  });
});

it.each([
  ['Größe \ufffd', Buffer.from('Größe 👍').subarray(0, -1)],
  ['\ufffd\ufffd\ufffd Größe', Buffer.from('👍 Größe').subarray(1)],
  ['Größ\ufffd', littleEndian('\ufeffGröße').subarray(0, -1)],
])('reads the cut text %s only for display', (text, bytes) => {
  expect(readText(bytes, { mayBeCut: true })).toEqual({ text });
  expect(readText(bytes)).toEqual(NOT_UTF_8);
});
