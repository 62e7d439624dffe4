/** A textarea reports every line ending as LF. Restores those around the edit, and gives new lines `ending`. */
export function keepLineEndings(
  before: string,
  typed: string,
  ending: string,
): string {
  const old = before.match(/\r\n|[^]/g) ?? [];
  const isSame = (was?: string, is?: string) =>
    was?.replace(/\r\n?/, '\n') === is;
  const minLength = Math.min(old.length, typed.length);
  let head = 0;
  while (head < minLength && isSame(old[head], typed[head])) head++;
  let tail = 0;
  while (
    head + tail < minLength &&
    isSame(old.at(-1 - tail), typed.at(-1 - tail))
  )
    tail++;
  return [
    ...old.slice(0, head),
    typed.slice(head, typed.length - tail).replaceAll('\n', ending),
    ...old.slice(old.length - tail),
  ].join('');
}
