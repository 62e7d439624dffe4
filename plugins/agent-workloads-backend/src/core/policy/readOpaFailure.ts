import { posix } from 'node:path';
import { z } from 'zod';
import type { PolicyError } from '../domain/rules/policyErrors';

/** Stands in for a file's name where an OPA server gives none. */
export const SERVER_POLICY_NAME = 'the platform policy';

const failureSchema = z.object({
  message: z.string(),
  location: z.object({ file: z.string(), row: z.number(), col: z.number() }),
});
const responseSchema = z.object({
  errors: z.tuple([failureSchema], z.unknown()),
});

/** Reads the first failed function from a response with status 500. OPA reports no others. */
export function readOpaFailure(text: string): PolicyError {
  try {
    const [{ message, location }] = responseSchema.parse(
      JSON.parse(text),
    ).errors;
    return {
      file: posix.basename(location.file) || SERVER_POLICY_NAME,
      line: location.row,
      column: location.col,
      // Its message quotes the URL, which can have credentials.
      message: message.startsWith('http.send:') ? 'http.send failed' : message,
    };
  } catch {
    // A proxy may have replaced the body.
    return {
      file: SERVER_POLICY_NAME,
      message: 'OPA answered with status 500 when asked for failed functions',
    };
  }
}
