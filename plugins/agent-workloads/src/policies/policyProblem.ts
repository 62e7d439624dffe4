/** A position in the policy or in its tests. */
export type SourcePosition = {
  part: 'text' | 'tests';
  line: number;
  column: number;
};

const POSITION = /(\S+)\.rego, line (\d+), column (\d+)/;

/** Where the problem is. Undefined if the message does not say it. */
export function parseErrorPosition(
  message: string,
): SourcePosition | undefined {
  const [, file, line, column] = POSITION.exec(message) ?? [];
  return file && line && column
    ? {
        part: file.endsWith('_test') ? 'tests' : 'text',
        line: Number(line),
        column: Number(column),
      }
    : undefined;
}
