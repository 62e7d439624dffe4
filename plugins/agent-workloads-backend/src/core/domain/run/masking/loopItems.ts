import type { RunParameter } from '../runParameters';

/** Argo names the steps of a loop after their items. A name that was cut lacks the parenthesis. */
export const ITEM = /\((\d+):([^()]*)(\)?)/g;
/** It writes an object as `password:x,tenant:a`. */
const FIELD = /(?<=^|,)([\w.-]+):(.*?)(?=,[\w.-]+:|$)/gs;

export function hasLoopItem(text: string): boolean {
  return text.search(ITEM) >= 0;
}

/** The fields of the items in a step's name. A loop needn't pass them on under the same names. */
export function listItemFields(stepName = ''): RunParameter[] {
  return [...stepName.matchAll(ITEM)]
    .flatMap(([, , item = '']) => [...item.matchAll(FIELD)])
    .map(([, name = '', value]) => ({ name, value }));
}

/** Masks the items in the name of a step or gate, or in a text that has such names. */
export function maskLoopItems(
  text: string,
  mask: (text: string, name?: string) => string,
): string {
  return text.replace(ITEM, (_, index, item: string, end) => {
    const fields = item.replace(
      FIELD,
      (__, name, value) => `${name}:${mask(value, name)}`,
    );
    return `(${index}:${mask(fields)}${end}`;
  });
}
