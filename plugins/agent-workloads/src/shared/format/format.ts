const STEP = 1024;
const UNITS = ['B', 'KiB', 'MiB', 'GiB'];

/** Size for people, e.g. "512 B" or "1.4 MiB". */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= STEP && unit < UNITS.length - 1) {
    value /= STEP;
    unit += 1;
  }
  const digits = unit === 0 || value >= 100 ? 0 : 1;
  return `${value.toFixed(digits)} ${UNITS[unit]}`;
}

/** The start of a digest, enough for people to compare. */
export function shortenDigest(digest: string): string {
  return digest.replace(/^sha256:/, '').slice(0, 12);
}

/** The name in an entity ref, for small places. */
export function getEntityName(ref: string): string {
  return ref.slice(ref.lastIndexOf('/') + 1);
}
