import { createTextMask } from '../masking/maskValues';
import { maskFile } from './maskFile';

const mask = createTextMask(['größtes-geheimnis']);

it('masks a text that ends inside a character', () => {
  const cut = Buffer.from('größtes-geheimnis für 5 €').subarray(0, -1);
  expect(String(maskFile(cut, mask))).toBe('*** für 5 \ufffd');
});

it('leaves a file in another encoding as it is if it has no secret', () => {
  const content = Buffer.from('+Müller\n', 'latin1');
  expect(maskFile(content, mask)).toEqual(content);
});

it.each(['latin1', 'utf16le'] as const)(
  'refuses a file in %s that has a secret',
  encoding => {
    const content = Buffer.from('Tried größtes-geheimnis\n', encoding);
    expect(() => maskFile(content, mask)).toThrow(
      "The file's secrets can't be masked, because it is not UTF-8. Save it as UTF-8, or download it",
    );
  },
);
