import { normalizeName } from '../analysis/identity';
import { ACTIONS } from '../analysis/proposeActions';
import { isSiteReport, listReadablePages } from '../analysis/readablePages';
import { shopName, shopUrl } from '../analysis/shops';
import type { Approval } from '../model/approval';
import type { FactsFile } from '../model/facts';
import type { ModelAnswer } from '../ports';
import { listPageTexts, withoutCitations } from './citations';
import { digestFacts } from './prompt';
import { findUnverified } from './verifySummary';

const MAX_CHARACTERS = 6000;
const MIN_CHARACTERS = 10;

export type Summary =
  | {
      kind: 'model';
      text: string;
      cut: boolean;
      /** Names and numbers that are in neither the facts nor the objective. */
      unverified: string[];
      /** Whether the text names any product, shop or price of the run. */
      citesFacts: boolean;
    }
  | { kind: 'none'; reason: string };

/** An answer that has nothing to go on, or that nobody approved, is not worth its price. */
export function findReasonNotToAsk({
  facts,
  approval,
}: {
  facts: FactsFile;
  approval: Approval | undefined;
}): string | undefined {
  if (facts.listings.length > 0) return undefined;
  if (!isSiteReport(facts)) return 'nothing was found, so no model was asked';
  return approval?.actions.some(({ id }) => id === ACTIONS.report)
    ? undefined
    : 'publishing the report was not approved, so no model was asked';
}

/** Reads the model's summary. It is untrusted text: its length is limited, and it must be prose. */
export function readSummary(
  answer: ModelAnswer,
  task: { objective: string; feedback: string; facts: FactsFile },
): Summary {
  if (answer.kind === 'unusable') {
    return { kind: 'none', reason: answer.reason };
  }
  const text = answer.text
    .normalize('NFC')
    // eslint-disable-next-line no-control-regex
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, '')
    .trim();
  if (text.length < MIN_CHARACTERS) {
    const reason = text
      ? 'the answer of the model is too short for a summary'
      : 'the model gave an empty answer';
    return { kind: 'none', reason };
  }
  const letters = text.match(/\p{L}/gu)?.length ?? 0;
  if (letters / text.length < 0.4) {
    return {
      kind: 'none',
      reason: 'the model answered with something that is not prose',
    };
  }
  const { objective, feedback, facts } = task;
  const shown = text.slice(0, MAX_CHARACTERS);
  const pages = listPageTexts(facts);
  const sources = [
    objective,
    feedback,
    isSiteReport(facts) ? '' : JSON.stringify(digestFacts(facts)),
    ...pages.flatMap(page => [
      page.url,
      page.title,
      page.description,
      page.text,
    ]),
    // The screenshots show them.
    ...(pages.length > 0 ? listReadablePages(facts) : []).flatMap(page =>
      page.facts.headings.map(heading => heading.text),
    ),
  ];
  return {
    kind: 'model',
    text: shown,
    cut: answer.cut === true || text.length > MAX_CHARACTERS,
    unverified: findUnverified(
      pages.length > 0 ? withoutCitations(shown) : shown,
      sources,
    ),
    citesFacts: citesFacts(shown, facts),
  };
}

function citesFacts(text: string, { listings }: FactsFile): boolean {
  const words = ` ${normalizeName(text)} `;
  return listings.some(listing =>
    [
      listing.name,
      String(listing.price),
      shopName(shopUrl(listing)),
      // People call acme.example/outlet "Acme" or "outlet". Shorter parts, such as "en", are ordinary words.
      ...shopName(shopUrl(listing))
        .split('/')
        .map(part => part.replace(/\.[a-z.]+$/, ''))
        .filter(part => part.length > 3 && !/^(shop|store)$/.test(part)),
    ].some(name => words.includes(` ${normalizeName(name)} `)),
  );
}
