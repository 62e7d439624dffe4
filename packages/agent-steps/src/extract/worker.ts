import { parentPort } from 'node:worker_threads';
import type { ContentInput } from './content/extractContent';
import { extractPage, type PageInput } from './extractPage';

async function extract(input: PageInput | ContentInput): Promise<unknown> {
  if (!('source' in input)) return extractPage(input);
  // A run that only reads prices doesn't load the converter.
  const { extractContent } = await import('./content/extractContent');
  return extractContent(input);
}

/** Entry point of the worker thread. Receives a page, answers with its facts, its content or an error message. */
parentPort?.on('message', async (input: PageInput | ContentInput) => {
  try {
    parentPort?.postMessage({ value: await extract(input) });
  } catch (error) {
    parentPort?.postMessage({
      message: error instanceof Error ? error.message : String(error),
    });
  }
});
parentPort?.postMessage('ready');
