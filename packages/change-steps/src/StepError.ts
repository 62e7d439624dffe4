/** An error that people can solve. Its message says what happened and what to do. The log shows no stack for it. */
export class StepError extends Error {
  override name = 'StepError';
}
