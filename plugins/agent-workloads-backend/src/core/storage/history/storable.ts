const NUL = '\0';

/** False for a string with a NUL character. PostgreSQL can't store it, and a query that contains it fails. */
export function isStorable(text: string): boolean {
  return !text.includes(NUL);
}

/** Replaces NUL characters, so that PostgreSQL can store the text. */
export function toStorable(text: string): string {
  return text.replaceAll(NUL, ' ');
}

/** Replaces NUL characters in all strings of a row, including rows that other plugins store. */
export function toStorableRow<T extends object>(row: T): T {
  return Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      typeof value === 'string' ? toStorable(value) : value,
    ]),
  ) as T;
}
