import { isRecord } from '../../../core/domain/isRecord';

/** A value of the platform as people read it, e.g. `pool=batch, zone=a`. Empty if it is unset. */
export function formatValue(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value))
    return value.map(formatValue).join(value.some(isRecord) ? '; ' : ', ');
  if (!isRecord(value)) return String(value);
  return Object.entries(value)
    .map(([key, member]) => [key, formatValue(member)])
    .filter(([, text]) => text)
    .map(entry => entry.join('='))
    .join(', ');
}
