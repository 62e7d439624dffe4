/**
 * The placeholders of a connection's `logUrl`, which it writes in braces.
 *
 * @public
 */
export const LOG_URL_PLACEHOLDERS = [
  'cluster',
  'namespace',
  'workflow',
  'pod',
  'container',
  'start',
  'end',
  'startMs',
  'endMs',
] as const;
