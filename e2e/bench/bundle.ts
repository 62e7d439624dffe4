/** Measures the plugin's share of the scripts that the app's first page loads. It reads the build of `npm start`. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { join } from 'node:path';
import { checkLimit } from './checkLimit';

const DIST =
  process.env.BENCH_DIST ?? join(__dirname, '../../packages/app/dist');
/** No other plugin of the app uses TanStack Query. */
const OWN_SOURCES = /plugins\/agent-workloads|@tanstack\/(react-)?query/;

function measureScript(path: string): { own: number; total: number } {
  const text = readFileSync(path, 'utf8');
  const map = new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
  let own = 0;
  for (const [line, { length }] of text.split('\n').entries())
    for (let column = 0; column < length; column++) {
      const entry = map.findEntry(line, column);
      if ('originalSource' in entry && OWN_SOURCES.test(entry.originalSource))
        own += 1;
    }
  return { own, total: text.length };
}

const page = join(DIST, 'index.html');
if (!existsSync(page))
  throw new Error('Run npm start once, which builds the app');
const scripts = [
  ...readFileSync(page, 'utf8').matchAll(/<script[^>]* src="([^"]+)"/g),
].map(([, path = '']) => measureScript(join(DIST, path)));
const sum = (key: 'own' | 'total') =>
  Math.round(scripts.reduce((bytes, each) => bytes + each[key], 0) / 1000);
console.log(`${sum('own')} kB of ${sum('total')} kB`);
checkLimit(sum('own'), 60, 'kB');
