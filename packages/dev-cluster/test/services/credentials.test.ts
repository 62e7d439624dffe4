import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readOrMakeCredentials } from '../../src/credentials';

it('keeps its keys, and names their file if that is damaged', () => {
  const folder = mkdtempSync(join(tmpdir(), 'credentials-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect(readOrMakeCredentials(folder)).toEqual(readOrMakeCredentials(folder));
  const file = join(folder, 'secrets/credentials.json');
  writeFileSync(file, '');
  expect(() => readOrMakeCredentials(folder)).toThrow(`${file} is damaged`);
});
