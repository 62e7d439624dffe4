/** An error that people can solve. Its message says what happened and what to do. The log shows no stack for it. */
export class StepError extends Error {
  override name = 'StepError';
}

/** The server may answer later. `seconds` is how long it has asked to wait. */
export class Unavailable extends StepError {
  constructor(
    message: string,
    readonly seconds = 0,
  ) {
    super(message);
  }
}

/** Somebody else did the same at the same moment, so another look may find the work done. */
export class Conflict extends StepError {}
