const LIST = /^- .*(?:\n(?:- | {2}).*)*/gm;
const TABLE_BODY = /^(?<= --- \|\n)\|.*(?:\n\|.*)*/gm;
/** An item that ends with a colon, or a row that has only its first cell. */
const CAPTION = /^.*:$|^\|[^|]+\|(?: +\|)+$/;

/** Puts the list items and table rows that both texts have into the same order. An item that moves to another list is still a change. */
export function sortLists(before: string, after: string): [string, string] {
  const earlier = new Set(listKeys(before));
  const shared = new Set(listKeys(after).filter(key => earlier.has(key)));
  return [sortShared(before, shared), sortShared(after, shared)];
}

function splitItems(list: string): string[] {
  return list.split(/\n(?=- )/).map(item => item.replace(/^(?:- | {2})/gm, ''));
}

/** The same for every order of an item's own list. */
function toKey(item: string): string {
  return item
    .split('\n')
    .map(line => line.trim())
    .sort()
    .join('\n');
}

function listKeys(text: string): string[] {
  return [
    ...(text.match(TABLE_BODY) ?? []).flatMap(body => body.split('\n')),
    ...(text.match(LIST) ?? [])
      .flatMap(splitItems)
      .flatMap(item => [toKey(item), ...listKeys(item)]),
  ];
}

function sortShared(text: string, shared: ReadonlySet<string>): string {
  return text
    .replace(TABLE_BODY, body => sortItems(body.split('\n'), shared).join('\n'))
    .replace(LIST, list =>
      sortItems(
        splitItems(list).map(item => sortShared(item, shared)),
        shared,
      )
        .map(item => `- ${item.replaceAll('\n', '\n  ')}`)
        .join('\n'),
    );
}

/** Items don't pass a caption, because another group gives them another meaning. */
function sortItems(items: string[], shared: ReadonlySet<string>): string[] {
  let group = 0;
  const groups = Map.groupBy(items, item =>
    CAPTION.test(item) ? ++group : group,
  );
  return [...groups.values()].flatMap(([first = '', ...rest]) =>
    CAPTION.test(first)
      ? [first, ...sortGroup(rest, shared)]
      : sortGroup([first, ...rest], shared),
  );
}

function sortGroup(items: string[], shared: ReadonlySet<string>): string[] {
  // In a column of a comparison, such as ✓ ✗ ✓ or "Yes, No, No", the position is the meaning.
  const movable = [...Map.groupBy(items, toKey)]
    .filter(
      ([key, same]) =>
        shared.has(key) && same.length === 1 && /\p{L}/u.test(key),
    )
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, same]) => same);
  const slots = new Set(movable);
  let next = 0;
  return items.map(item =>
    slots.has(item) ? (movable[next++] ?? item) : item,
  );
}
