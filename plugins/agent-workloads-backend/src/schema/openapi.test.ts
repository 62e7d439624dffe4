import Ajv from 'ajv';
import express from 'express';
import request from 'supertest';
import { createValidationRouter } from '../core/api/rest/validation';
import { isRecord } from '../core/domain/isRecord';
import { spec } from './openapi.generated';

interface SpecNode {
  /** The keys that lead to the node, separated by spaces. */
  path: string;
  node: Record<string, unknown>;
}

function listNodes(value: unknown, path: string): SpecNode[] {
  if (typeof value !== 'object' || value === null) return [];
  const children = Object.entries(value)
    .filter(([key]) => key !== 'example')
    .flatMap(([key, child]) => listNodes(child, `${path} ${key}`));
  return isRecord(value) ? [{ path, node: value }, ...children] : children;
}

const nodes = listNodes(spec, 'spec');
const operations = nodes.filter(({ node }) => node.operationId);

describe('openapi.yaml', () => {
  it('describes every operation, parameter, response, schema and field', () => {
    // OpenAPI 3.0 ignores the siblings of a $ref, so such a field has its schema's description.
    const definitions = nodes.filter(
      ({ path, node }) =>
        / ((parameters|responses) \d+|(schemas|properties) \S+)$/.test(path) &&
        !node.$ref,
    );
    const undescribed = [...operations, ...definitions].filter(
      ({ node }) => String(node.description).split(' ').length < 4,
    );
    expect(undescribed.map(({ path }) => path)).toEqual([]);
  });

  it('gives every operation a summary and one declared tag', () => {
    const tags: string[] = spec.tags.map(({ name }) => name);
    const incomplete = operations.filter(
      ({ node }) => !node.summary || !tags.includes(String(node.tags)),
    );
    expect(incomplete.map(({ path }) => path)).toEqual([]);
  });

  it('has valid examples for the main operations', () => {
    const examples = nodes.filter(({ node }) => node.example);
    const withExample = operations.filter(operation =>
      examples.some(({ path }) => path.startsWith(`${operation.path} `)),
    );
    expect(withExample.map(({ node }) => node.operationId)).toEqual(
      expect.arrayContaining([
        'requestApproval',
        'getApproval',
        'createWorkload',
        'listWorkloads',
        'decideGate',
        'createSchedule',
        'createBatch',
        'createEmergencyStop',
      ]),
    );

    const ajv = new Ajv({ strict: false, validateFormats: false });
    const errors = examples.flatMap(({ path, node }) => {
      const schema = { allOf: [node.schema], components: spec.components };
      return ajv.validate(schema, node.example)
        ? []
        : `${path}: ${ajv.errorsText()}`;
    });
    expect(errors).toEqual([]);
  });

  it('documents a token for all but the health check, and leaves checking it to Backstage', async () => {
    expect(spec.security).toEqual([{ BackstageToken: [] }]);
    expect(operations.filter(({ node }) => node.security)).toMatchObject([
      { node: { operationId: 'getHealth', security: [] } },
    ]);

    const app = express()
      .use(createValidationRouter())
      .get('/clusters', (_req, res) => {
        res.sendStatus(204);
      });
    await request(app).get('/clusters').expect(204);
  });
});
