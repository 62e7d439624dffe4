/**
 * Counts a step's model calls, and enforces the run's budget. Both programs of the shipped pipelines bundle it.
 * @packageDocumentation
 */
export {
  type Budget,
  budgetSchema,
  describeLimit,
  hasLimit,
  type Limit,
  limitSchema,
} from './budget';
export { endsWithApiVersion } from './endsWithApiVersion';
export { Meter, type MeterOptions } from './Meter';
export type { ModelCall } from './ModelCall';
