'use strict';
const { listAnchors } = require('./docs');
const { factsOf } = require('./schemas');

const PRODUCT = 'The product';
const RELEASE_NOTES = 'docs/reference/release-notes.md';

/**
 * @param {import('./interfaces').Interface[]} interfaces
 * @param {import('./docs').Docs} [docs] Leaves out what these don't show.
 */
const listFacts = (interfaces, docs) =>
  interfaces
    .filter(({ shownAs }) => !docs || !shownAs || shownAs.some(docs.shows))
    .flatMap(({ name, schema = {}, use, root, onlyShownFields }) => [
      { place: PRODUCT, text: `has ${name}` },
      ...factsOf(schema, {
        place: name,
        use,
        root,
        covers: onlyShownFields ? docs?.shows : undefined,
      }),
    ]);

const keyOf = ({ place, text }) => `${place} ${text}`;
const placesOf = facts => new Set(facts.map(({ place }) => place));

/**
 * Returns a sentence for each change that breaks a program.
 * @param {import('./schemas').Fact[]} released
 * @param {import('./schemas').Fact[]} today
 */
function compare(released, today) {
  const before = new Map(released.map(fact => [keyOf(fact), fact.demand]));
  const now = new Set(today.map(keyOf));
  const [oldPlaces, places] = [released, today].map(placesOf);
  // If a whole field is gone, or is new, one sentence is enough.
  const lost = released.filter(
    fact =>
      fact.demand === undefined &&
      places.has(fact.place) &&
      !now.has(keyOf(fact)),
  );
  const added = today.filter(
    fact =>
      fact.demand !== undefined &&
      oldPlaces.has(fact.place) &&
      !(before.get(keyOf(fact)) >= fact.demand),
  );
  return [
    ...new Set([
      ...lost.map(({ place, text }) => `${place} no longer ${text}`),
      ...added.map(({ place, text }) => `${place} now ${text}`),
    ]),
  ];
}

function reviewException({ upgradeStep, changes = [] }, notes) {
  if (changes.length === 0)
    return [`The exception for #${upgradeStep} has no changes, so delete it.`];
  if (!listAnchors(notes.today).includes(upgradeStep))
    return [`${RELEASE_NOTES} has no heading with the anchor #${upgradeStep}.`];
  if (listAnchors(notes.released).includes(upgradeStep))
    return [
      `The released notes already have #${upgradeStep}. Name the heading of the new upgrade step.`,
    ];
  return [];
}

/**
 * Returns the changes without an exception, and the exceptions that are stale or have no upgrade step.
 * @param {string[]} changes
 * @param {typeof import('./exceptions').EXCEPTIONS} exceptions
 * @param {{ released: string, today: string }} notes The release notes of both versions.
 */
function review(changes, exceptions, notes) {
  const allowed = exceptions.flatMap(exception => exception.changes ?? []);
  return [
    ...changes.filter(change => !allowed.includes(change)),
    ...allowed
      .filter(change => !changes.includes(change))
      .map(change => `No such change, so delete its exception: ${change}`),
    ...exceptions.flatMap(exception => reviewException(exception, notes)),
  ];
}

module.exports = { RELEASE_NOTES, compare, listFacts, review };
