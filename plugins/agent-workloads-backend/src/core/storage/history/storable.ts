const NUL = '\0';

/** False for a text with a NUL character. PostgreSQL can't store it, and a query with it fails. */
export function isStorable(text: string): boolean {
  return !text.includes(NUL);
}

/** Replaces NUL characters, so that PostgreSQL can store the text. */
export function toStorable(text: string): string {
  return text.replaceAll(NUL, ' ');
}

/** The same for all texts of a row, also for those that other plugins store. */
export function toStorableRow<T extends object>(row: T): T {
  return Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      typeof value === 'string' ? toStorable(value) : value,
    ]),
  ) as T;
}
