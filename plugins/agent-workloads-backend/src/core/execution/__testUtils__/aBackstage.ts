import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import type { JsonObject } from '@backstage/types';
import type { ScaffolderService } from '@backstage/plugin-scaffolder-node';
import { FakeClock } from '../../../testUtils/FakeClock';
import { BackstageActions } from '../BackstageActions';
import { ScaffolderTemplates } from '../ScaffolderTemplates';

const anAction = (id: string, schema: object) => ({
  id,
  title: `Title of ${id}`,
  schema,
  attributes: { readOnly: false, destructive: true, idempotent: false },
});

const aTemplate = (name: string, spec: JsonObject) => ({
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { name, title: 'New database' },
  spec,
});

/** An action of a proposal that runs a template. */
export const aDatabase = (values: object, name = 'database') => ({
  id: 'db',
  title: 'A database',
  use: 'scaffolder:execute-template',
  parameters: { templateRef: `template:default/${name}`, values },
});

/** A Backstage with a few actions and templates. `specs` adds templates by name. */
export function aBackstage(specs: Record<string, JsonObject> = {}) {
  const actions: Record<'list' | 'invoke', jest.Mock> = {
    invoke: jest.fn(),
    list: jest.fn().mockResolvedValue({
      actions: [
        anAction('scaffolder:execute-template', { input: { type: 'object' } }),
        anAction('shop:pay', { input: {}, secrets: {} }),
        anAction('shop:refund', {
          input: { type: 'object', required: ['amount'] },
        }),
      ],
    }),
  };
  const allow = { result: AuthorizeResult.ALLOW } as const;
  const decisions: Record<'create' | 'steps', PolicyDecision> = {
    create: allow,
    steps: allow,
  };
  const entities = [
    aTemplate('database', {
      parameters: [
        {
          required: ['name'],
          properties: {
            name: { type: 'string', pattern: '^[a-z]+$', 'ui:autofocus': true },
            size: { type: 'string', default: 'small' },
          },
        },
      ],
      steps: [
        { action: 'a' },
        { action: 'b', 'backstage:permissions': { tags: ['secret'] } },
      ],
    }),
    aTemplate('token', {
      parameters: { properties: { token: { 'ui:field': 'Secret' } } },
    }),
    ...Object.entries(specs).map(([name, spec]) => aTemplate(name, spec)),
  ];
  const auth = mockServices.auth();
  const scaffolder: Record<'getTask' | 'getLogs', jest.Mock> = {
    getTask: jest.fn(),
    getLogs: jest.fn(),
  };
  const clock = new FakeClock();
  const catalog = catalogServiceMock({ entities });
  const permissions = mockServices.permissions.mock({
    authorize: async () => [decisions.create as typeof allow],
    authorizeConditional: async () => [decisions.steps],
  });
  const services = {
    auth,
    actions,
    catalog,
    permissions,
    scaffolder: scaffolder as unknown as ScaffolderService,
  };
  const templates = new ScaffolderTemplates({ ...services, clock });
  const pluginSources = ['scaffolder', 'shop', 'down'];
  const registry = new BackstageActions({
    actions,
    auth,
    pluginSources,
    templates,
  });
  return {
    registry,
    actions,
    decisions,
    scaffolder,
    clock,
    entities,
    pluginSources,
    /** For `createTestBackend`. */
    options: { backstage: services, pluginSources },
  };
}
