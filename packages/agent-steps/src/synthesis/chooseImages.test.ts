import { expect, it } from 'vitest';
import { chooseImages } from './chooseImages';

const KB = 1000;

it.each([
  ['the first six', [1, 1, 1, 1, 1, 1, 1], [0, 1, 2, 3, 4, 5]],
  ['none above 1.5 MB', [1, 1501 * KB, 1500 * KB], [0, 2]],
  [
    'at most 6 MB together',
    [1400 * KB, 1400 * KB, 1400 * KB, 1400 * KB, 1400 * KB, 400 * KB],
    [0, 1, 2, 3, 5],
  ],
])('shows the model %s', async (_, sizes, chosen) => {
  const captures = sizes.map((bytes, index) => ({
    url: 'https://shop.example/',
    seed: 'https://shop.example/',
    viewport: { file: `${index}`, bytes, cut: false },
  }));
  const images = await chooseImages(
    async file => Buffer.alloc(sizes[Number(file)] ?? 0),
    { version: 1, captures },
  );
  expect(images.map(({ file }) => file)).toEqual(chosen.map(String));
});
