import { diffArrays } from 'diff';

const toLines = (text: string) => text.split(/(?<=\n)/);

/** Gives each line that `saved` also has its ending back, and new lines the ending of most others. */
export function withLineEndings(text: string, saved: string): string {
  const savedLines = toLines(saved);
  const withReturn = savedLines.filter(line => line.endsWith('\r\n'));
  const ending = withReturn.length * 2 >= savedLines.length ? '\r\n' : '\n';
  return diffArrays(toLines(saved.replaceAll('\r\n', '\n')), toLines(text))
    .flatMap(({ added, removed, value }) => {
      if (added) return value.map(line => line.replace('\n', ending));
      const lines = savedLines.splice(0, value.length);
      return removed ? [] : lines;
    })
    .join('');
}
