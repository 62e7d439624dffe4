import type { ApiHolder } from '@backstage/core-plugin-api';
import { entityPresentationApiRef } from '@backstage/plugin-catalog-react';

const REF = /\b(?:user|group|system|component):[\w.-]+\/[\w.-]*[a-z0-9]/gi;

/** The titles of entities, by ref. */
export type Titles = Readonly<Record<string, string>>;

/** The full entity refs in these texts. */
export const listRefs = (texts: readonly string[]): string[] => [
  ...new Set(texts.flatMap(text => text.match(REF) ?? [])),
];

/** Whether a text is only a list of refs, unlike a command that contains one. */
export const hasOnlyRefs = (text: string): boolean =>
  /^[, *]*$/.test(text.replace(REF, ''));

/** Loads titles for places that take only text, such as the scaffolder's review and its validation errors. */
export async function loadTitles(
  apis: ApiHolder,
  refs: readonly string[],
): Promise<Titles> {
  const presentation = apis.get(entityPresentationApiRef);
  const entries = refs.map(async ref => {
    const found = await presentation?.forEntity(ref).promise.catch(() => {});
    return [ref, found?.primaryTitle ?? ref];
  });
  return Object.fromEntries(await Promise.all(entries));
}

export const withTitles = (text: string, titles: Titles): string =>
  text.replace(REF, ref => titles[ref] ?? ref);
