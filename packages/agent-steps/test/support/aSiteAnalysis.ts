import type { FactsFile } from '../../src/model/facts';
import { A, aRun, page } from './aRun';

/** The facts of a run whose pages, at /1, /2 and so on, have this Markdown. */
export function aSiteAnalysis(
  texts: string[],
  maxTextCharacters?: number,
): FactsFile {
  const facts = aRun(
    Object.fromEntries(
      texts.map((_, index) => [`${A}${index + 1}`, page('About', '')]),
    ),
  );
  return {
    ...facts,
    analyzesSite: true,
    maxTextCharacters,
    pages: facts.pages.map((each, index) => ({
      ...each,
      content: { markdown: texts[index] ?? '', source: 'browser' },
    })),
  };
}
