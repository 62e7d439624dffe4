import { expect, it } from 'vitest';
import { aSiteAnalysis } from '../../test/support/aSiteAnalysis';
import type { FactsFile } from '../model/facts';
import type { ModelAnswer, ModelRequest } from '../ports';
import { askModel } from './askModel';
import { renderEvidence } from './renderFindings';
import { describeCuts } from './textGaps';

const words = (length: number) => 'word '.repeat(length / 5);

async function ask(facts: FactsFile, limit = Infinity, isTooLong = true) {
  const requests: ModelRequest[] = [];
  const complete = async (request: ModelRequest): Promise<ModelAnswer> => {
    requests.push(request);
    return request.texts.join().length > limit
      ? { kind: 'unusable', reason: 'no', isTooLong }
      : { kind: 'text', text: 'fine' };
  };
  const screenshots = [
    { file: 'a.png', url: 'https://a.example/2', png: Buffer.from('') },
  ];
  const exchange = await askModel(
    { model: 'm', complete },
    { objective: 'Compare', feedback: '', facts, screenshots },
  );
  return {
    ...exchange,
    requests,
    sent: JSON.parse(requests.at(-1)?.texts[1] ?? ''),
  };
}

it('gives long pages the room that short ones leave, and says what it cut', async () => {
  const facts = aSiteAnalysis([50_000, 500, 1500].map(words), 10_000);
  const { sent, selection, requests } = await ask(facts);
  expect(selection.pages.map(({ text }) => text?.length)).toEqual([
    7999, 500, 1500,
  ]);
  const gap = 'Cut after 7,999 of 50,000 characters.';
  expect(sent.page_texts[0].gaps).toBe(gap);
  expect(sent.page_texts[1]).not.toHaveProperty('gaps');
  expect(renderEvidence(facts)).toContain(gap);
  expect(requests[0]?.imageLabels).toEqual([
    'Screenshot of the top of page [2], https://a.example/2',
  ]);
});

it('leaves out the last pages instead of sending scraps of all', async () => {
  const { sent, selection } = await ask(
    aSiteAnalysis(Array(13).fill(words(5000))),
  );
  expect(sent.pages_left_out).toEqual({
    count: 1,
    first: ['https://a.example/13'],
  });
  expect(describeCuts(selection)).toBe(
    'The text for the model lacks the end of 12 pages and 1 whole page.',
  );
});

const long = aSiteAnalysis([words(40_000)], 200_000);

it('halves the text until the model accepts it', async () => {
  expect(await ask(long, 12_000)).toMatchObject({
    answer: { kind: 'text' },
    isSizeRefused: true,
    selection: { characters: 9999 },
    requests: { length: 3 },
  });
});

it.each([
  ['nothing fits', long, true, 7],
  ['the size is not the reason', long, false, 1],
  ['the run sends no text', { ...long, analyzesSite: false }, true, 1],
])('gives up if %s', async (_, facts, isTooLong, calls) => {
  expect((await ask(facts, 0, isTooLong)).requests).toHaveLength(calls);
});
