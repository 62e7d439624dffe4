/** The region prefixes of time zone names, such as `Europe/`. */
const REGIONS = new Set(
  Intl.supportedValuesOf('timeZone').map(zone =>
    zone.slice(0, zone.lastIndexOf('/') + 1),
  ),
);

/**
 * The time zone that a typed text names, with or without capitals and accents: `Europe/Berlin`, `são paulo` or `CET`.
 * Undefined for others, also for an offset like `UTC+1`, because it does not follow the changes of the clocks.
 */
export function parseTimeZone(typed: string): string | undefined {
  const text = typed
    .normalize('NFD')
    .replace(/[\p{M}.'’]/gu, '')
    .trim()
    .replace(/\s+/g, '_');
  if (text === '' || /[-+]\d|^\d/.test(text)) return undefined;
  for (const region of ['', ...REGIONS]) {
    const name = resolveZoneName(region + text);
    if (name) return name;
  }
  return undefined;
}

/**
 * Browsers replace some names, e.g. `CET` by `Europe/Brussels` and `Europe/Kyiv` by `Europe/Kiev`. People should find
 * what they typed.
 */
function resolveZoneName(text: string): string | undefined {
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', {
      timeZone: text,
    }).resolvedOptions();
    if (timeZone.toLowerCase() === text.toLowerCase()) return timeZone;
    return text.includes('/')
      ? text.replace(/(?<!\p{L})\p{L}/gu, first => first.toUpperCase())
      : text.toUpperCase();
  } catch {
    return undefined;
  }
}

/** The server may know time zones that this browser doesn't. */
export const isKnownZone = (name: string): boolean =>
  resolveZoneName(name) !== undefined;
