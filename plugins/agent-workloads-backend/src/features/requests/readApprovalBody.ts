import {
  exactNumbers,
  readText,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { raw, Router } from 'express';
import { assertBodyLimits } from '../../core/api/rest/bodyLimits';
import { isRecord } from '../../core/domain/isRecord';
import { getErrorMessage } from '../../core/domain/text';
import { spec } from '../../schema/openapi.generated';

interface Schema {
  type?: string;
  nullable?: boolean;
  enum?: unknown;
  pattern?: string;
  required?: readonly string[];
  properties?: Record<string, Schema>;
  items?: Schema;
}

/**
 * Parses the body of `POST /approvals` like a `proposal.json`, because people must approve exactly what was sent.
 * Express would replace bytes that are not UTF-8, and round long numbers. The bytes decide, not the charset header.
 */
export function createApprovalBodyParser(limit: string): Router {
  return Router().post(
    '/approvals',
    raw({ type: 'application/json', limit }),
    (req, _res, next) => {
      if (Buffer.isBuffer(req.body)) req.body = parseBody(req.body);
      next();
    },
  );
}

function parseBody(bytes: Buffer): unknown {
  const reading = readText(bytes);
  if ('problem' in reading)
    throw new InputError(`The request can't be read: ${reading.problem}`);
  try {
    assertBodyLimits(JSON.parse(reading.text));
    const body = exactNumbers(reading.text);
    return checkFields(body, spec.components.schemas.ApprovalRequest, '');
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new InputError(`The request is not valid JSON: ${error.message}`);
    if (error instanceof RangeError)
      throw new InputError(
        `Nobody could approve this: ${getErrorMessage(error)}`,
      );
    throw error;
  }
}

/** Names unknown fields, which Backstage's validator does not, and drops optional fields that are empty. */
function checkFields(value: unknown, schema: Schema, path: string): unknown {
  const { items, properties, required = [] } = schema;
  if (items && Array.isArray(value))
    return value.map((item, index) =>
      checkFields(item, items, `${path}${index}.`),
    );
  if (!properties || !isRecord(value)) return value;
  const fields = Object.entries(value).flatMap(([name, field]) => {
    const fieldSchema = Object.hasOwn(properties, name) && properties[name];
    if (!fieldSchema)
      throw new InputError(
        `The request has the unknown field ${path}${name}. Possible fields: ${Object.keys(
          properties,
        ).join(', ')}`,
      );
    if (!required.includes(name) && isInvalidEmptyValue(field, fieldSchema))
      return [];
    return [[name, checkFields(field, fieldSchema, `${path}${name}.`)]];
  });
  return Object.fromEntries(fields);
}

/** Empty values that the schema accepts stay, because the digests of stored requests include them. */
function isInvalidEmptyValue(value: unknown, schema: Schema): boolean {
  if (value === null) return !schema.nullable;
  const isFreeText =
    schema.type === 'string' && !schema.enum && !schema.pattern;
  return value === '' && !isFreeText;
}
