import type { JsonObject } from '@backstage/types';

/** For parsed JSON or YAML. */
export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Anything but an object counts as an empty one. */
export const toJsonObject = (value: unknown): JsonObject =>
  isJsonObject(value) ? value : {};
