/** For the default of an exhaustive switch: a missing case doesn't compile. */
export function assertNever(value: never): never {
  throw new TypeError(`Unexpected value ${JSON.stringify(value)}`);
}
