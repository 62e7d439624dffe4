import { createInterface } from 'node:readline/promises';
import { structuredPatch } from 'diff';
import type { AppFolder } from './app/AppFolder';
import { maskSecrets } from './app/secrets';
import type { Options } from './options';

/** Prints the lines that will change in each file. */
export function showChanges(app: AppFolder): void {
  for (const [file, before, after] of app.listChanges()) {
    const { hunks } = structuredPatch(file, file, before, after, '', '', {
      context: 0,
    });
    const lines = hunks.flatMap(hunk => hunk.lines).join('\n');
    console.log(`${before === '' ? 'new file' : 'change'} ${file}`);
    console.log(
      `${file.startsWith('app-config') ? maskSecrets(lines) : lines}\n`,
    );
  }
}

/** Without a terminal, the answer is empty. */
export async function ask(question: string): Promise<string> {
  if (!process.stdin.isTTY) return '';
  const terminal = createInterface({
    input: process.stdin,
    output: process.stdout,
  });
  const answer = await terminal.question(question);
  terminal.close();
  return answer.trim();
}

export async function confirm({ yes }: Options): Promise<boolean> {
  if (yes || /^y(es)?$/i.test(await ask('Make these changes? (y/N) ')))
    return true;
  console.log(
    'Nothing was written or applied. With --yes, there is no question.',
  );
  return false;
}
