import type { LAUNCH_PROBLEMS } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A problem of a field: the key of a text, or a message from the shared validation. */
export type FieldProblem =
  | {
      key:
        | keyof typeof LAUNCH_PROBLEMS
        | 'duplicateUrl'
        | 'required'
        | 'choose'
        | 'decimal'
        | 'tooManyDigits';
    }
  | { key: 'tooLong' | 'tooManyUrls' | 'tooMany' | 'atMost'; max: number }
  | { key: 'atLeast'; min: number }
  | { key: 'number' | 'range'; min: number; max: number }
  | { key: 'twoNumbers'; readings: readonly [string, string] }
  | { key: 'said'; text: string };
