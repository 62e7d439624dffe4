import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messages } from './translation';

/** Quoted keys such as `gate.why.${code}`. */
const KEYS = /(['`])([a-z]+(?:\.(?:\$\{[^}]+\}|[\w-])+)+)\1/g;

function listKeys(texts: object, prefix = ''): string[] {
  return Object.entries(texts).flatMap(([name, value]) =>
    typeof value === 'string'
      ? [`${prefix}${name}`.replace(/_(one|other)$/, '')]
      : listKeys(value, `${prefix}${name}.`),
  );
}

function usedKeys(): RegExp[] {
  const files = readdirSync(__dirname, { recursive: true, encoding: 'utf8' });
  const sources = files
    .filter(file => /\.tsx?$/.test(file) && !/\.test\./.test(file))
    .map(file => readFileSync(join(__dirname, file), 'utf8'));
  const found = sources.flatMap(text => [...text.matchAll(KEYS)]);
  return found.map(([, , key = '']) => {
    const pattern = key
      .split(/\$\{[^}]+\}/)
      .map(part => part.replaceAll('.', '\\.'));
    return new RegExp(`^${pattern.join('[^.]+')}$`);
  });
}

it('has no text that no page uses', () => {
  const used = usedKeys();
  const unused = listKeys(messages).filter(
    key => !used.some(pattern => pattern.test(key)),
  );
  expect(unused).toEqual([]);
});
