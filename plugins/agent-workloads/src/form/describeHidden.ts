import { formatInvisible } from '../shared/format/characters';
import { splitHiddenCharacters } from '../shared/format/hiddenCharacters';
import type { Text } from '../shared/hooks/useText';

const MAX_NAMED = 3;

/** Says what people can't see in a value, without quoting the rest, which may be a secret. Empty if there is nothing. */
export function describeHidden(
  t: Text,
  value: string,
  isText?: boolean,
): string {
  const parts = splitHiddenCharacters(value, isText);
  const hidden = parts.filter(({ isHidden }) => isHidden);
  const describeEdge = (edge: 'start' | 'end', part = parts[0]) => {
    if (!part?.isHidden) return '';
    if (part.text.includes('\n')) return t(`launch.hidden.${edge}.lineEnd`);
    if (part.text.includes('\t')) return t(`launch.hidden.${edge}.tab`);
    return part.text.includes(' ') ? t(`launch.hidden.${edge}.space`) : '';
  };
  const invisible = [
    ...new Set(
      hidden.flatMap(({ text }) => [...text.replace(/\r?\n|[ \t]/g, '')]),
    ),
  ];
  return [
    parts.length > 1 && describeEdge('start'),
    describeEdge('end', parts.at(-1)),
    invisible.length > 0 &&
      t('launch.hidden.invisible', {
        count: invisible.length,
        names: invisible
          .slice(0, MAX_NAMED)
          .map(character => formatInvisible(character).slice(1, -1))
          .join(', '),
      }),
  ]
    .filter(Boolean)
    .join(' ');
}
