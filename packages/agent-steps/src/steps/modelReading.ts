import type { Meter } from '@agent-workloads/model-meter';
import { openModel } from '../adapters/openModel';
import { count } from '../count';
import {
  type FactsFile,
  factsFileSchema,
  type FactsPage,
  type Listing,
} from '../model/facts';
import { pagesFileSchema } from '../model/pages';
import {
  chooseCandidates,
  matchRequest,
  verifyMatches,
} from '../modelReading/matchNames';
import { ModelSession } from '../modelReading/ModelSession';
import {
  choosePages,
  offersRequest,
  verifyOffers,
} from '../modelReading/readOffers';
import type { ModelReadingOptions } from '../options';
import type { Log } from '../ports';
import type { WorkFolder } from '../WorkFolder';
import { analyzeRun, writeFacts, writeProposal } from './propose';

/** Bounds the cost of a run. */
const MAX_PAGES = 12;
/** Together they end well before the step's deadline, so a slow model costs no report. */
const READING_MS = 300_000;
const MATCHING_MS = 120_000;

/** Lets the model read the pages that gave no row and match names across shops, then proposes the actions. */
export async function readWithModel(
  options: ModelReadingOptions,
  folder: WorkFolder,
  meter: Meter,
  log: Log,
): Promise<void> {
  const crawl = await folder.readInput('pages.json', pagesFileSchema);
  const before = await folder.readInput('facts.json', factsFileSchema);
  const session = new ModelSession(openModel(options, meter, log));
  const pages = await readPages(before, session);
  const { facts, actions } = await analyzeRun(
    { crawl, pages, textChanges: before.textChanges },
    options,
    log,
  );
  const listings = await matchListings(facts.listings, session);
  const after = { ...facts, listings, modelReading: session.record };
  const incomplete =
    meter.limitMessage &&
    `The model did not finish reading pages and matching products, and the report will have no summary. ${meter.limitMessage}`;
  await writeProposal({ facts: after, actions }, folder, incomplete);
  await writeFacts(after, folder, log);
}

async function readPages(
  facts: FactsFile,
  session: ModelSession,
): Promise<FactsPage[]> {
  const chosen = choosePages(facts);
  const deadline = AbortSignal.timeout(READING_MS);
  const results = new Map<FactsPage, FactsPage>();
  for (const page of chosen.slice(0, MAX_PAGES)) {
    if (!page.facts?.excerpt) continue;
    const { excerpt } = page.facts;
    const result = await session.ask(offersRequest(excerpt), deadline, answer =>
      verifyOffers(answer, excerpt),
    );
    if (!result) continue;
    const { offers } = result;
    results.set(page, { ...page, facts: { ...page.facts, offers } });
  }
  session.record.pagesRead = results.size;
  if (chosen.length > MAX_PAGES)
    session.record.problems.push(
      `The model reads at most ${MAX_PAGES} pages, so it skipped ${count(
        chosen.length - MAX_PAGES,
        'page',
      )}.`,
    );
  return facts.pages.map(page => results.get(page) ?? page);
}

async function matchListings(
  listings: Listing[],
  session: ModelSession,
): Promise<Listing[]> {
  const candidates = chooseCandidates(listings);
  if (candidates.length === 0) return listings;
  const result = await session.ask(
    matchRequest(candidates),
    AbortSignal.timeout(MATCHING_MS),
    answer => verifyMatches(answer, candidates),
  );
  return listings.map(listing => ({
    ...listing,
    modelMatch: result?.matches.get(listing),
  }));
}
