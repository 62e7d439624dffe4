import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

export interface Operation {
  id: string;
  method: string;
  /** With parameters in braces. */
  path: string;
}

const METHODS = /^(get|put|post|delete|options|head|patch|trace)$/;

/** The operations of openapi.yaml. */
export function listOperations(): Operation[] {
  const spec: {
    paths: Record<string, Record<string, { operationId: string }>>;
  } = parse(readFileSync(join(__dirname, '../openapi.yaml'), 'utf8'));
  return Object.entries(spec.paths).flatMap(([path, item]) =>
    Object.entries(item)
      .filter(([method]) => METHODS.test(method))
      .map(([method, { operationId: id }]) => ({ id, method, path })),
  );
}
