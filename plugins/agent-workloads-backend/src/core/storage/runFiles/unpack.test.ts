import { Header } from 'tar';
import { readTar } from './unpack';

function anEntry(path: string, type: 'File' | 'SparseFile'): Buffer {
  const blocks = Buffer.alloc(1024);
  new Header({ path, size: 4, type }).encode(blocks);
  blocks.write('text', 512);
  return blocks;
}

const first = anEntry('first', 'File');

it.each([
  ['a sparse file', anEntry('holes', 'SparseFile'), /format that can't be/],
  [
    'a file that is cut off',
    anEntry('cut', 'File').subarray(0, 514),
    /damaged/,
  ],
])('shows the files before %s, but no part of it', (_, rest, problem) => {
  expect(readTar(Buffer.concat([first, rest]), 10)).toEqual({
    entries: [
      {
        path: 'first',
        type: 'File',
        isLink: false,
        content: Buffer.from('text'),
      },
    ],
    problem: expect.stringMatching(problem),
  });
});
