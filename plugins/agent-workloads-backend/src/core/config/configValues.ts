import { resolve } from 'node:path';
import { z } from 'zod';

/** The plugin's section in app-config. */
export const CONFIG_ROOT_KEY = 'agentWorkloads';

/** Backstage's own key for the plugins whose actions it lists. */
export const PLUGIN_SOURCES_KEY = 'backend.actions.pluginSources';

export const DNS_LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

export const text = z
  .string({
    error: ({ input }) =>
      input === undefined ? 'is missing' : 'must be a string',
  })
  .min(1, 'must not be empty');

export const namespaceGlobs = z.array(
  text.regex(
    /^[-a-z0-9*]{1,63}$/,
    'must be the name of a namespace. It may contain * for any characters, e.g. team-*',
  ),
);

/** A path, absolute or relative to the working directory of the backend. */
export const file = text.transform(path => resolve(path));

/** A number. Environment variables give it as a string. */
export function numberInRange(min: number, max: number) {
  const message = `must be a number from ${min} to ${max}`;
  return z
    .union([z.number(), z.string()], message)
    .transform(Number)
    .pipe(z.number(message).min(min, message).max(max, message));
}

/** True or false. Environment variables give it as a string. */
export const flag = z
  .union([z.boolean(), z.number(), z.string()], 'must be true or false')
  .transform(value => String(value).trim())
  .pipe(z.stringbool('must be true or false'))
  .default(false);

export const httpUrl = text.refine(isHttpUrl, 'must be an http(s) URL');

export function isHttpUrl(url: string): boolean {
  return URL.canParse(url) && /^https?:$/.test(new URL(url).protocol);
}

/** Refuses unknown keys. A misspelled limit would limit nothing. */
export function strict<Shape extends z.ZodRawShape>(shape: Shape) {
  const known = Object.keys(shape).join(', ');
  return z.strictObject(shape, {
    error: issue =>
      issue.code === 'unrecognized_keys'
        ? `has an unknown setting: ${issue.keys.join(
            ', ',
          )}. Known settings: ${known}`
        : undefined,
  });
}
