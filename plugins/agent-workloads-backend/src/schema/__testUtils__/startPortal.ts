import { randomUUID } from 'node:crypto';
import type {
  BackstageCredentials,
  BackstageUserPrincipal,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import { RELATION_MEMBER_OF } from '@backstage/catalog-model';
import { AuthenticationError, NotAllowedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type { Request } from 'express';
import type { BackstageServices } from '../../core/wiring/backstageServices';
import { InMemoryArtifactStore } from '../../core/wiring/__testUtils__/InMemoryArtifactStore';
import { generatePrivateKey, Signer } from '../../features/attestation/Signer';
import { InMemoryObjects } from '../../features/provisioning/__testUtils__/InMemoryObjects';
import { FakeClock, InMemoryClusterStore } from '../../testUtils';
import { SILENT_LOGGER } from '../../testUtils/backstageStubs';
import type { TestBackendOptions } from '../../testUtils/createTestBackend';
import { InMemoryLeaseNote } from '../../testUtils/InMemoryLeaseNote';
import { readTables } from '../../testUtils/openTestDatabase';
import {
  serveTestBackend,
  TEST_CATALOG,
} from '../../testUtils/serveTestBackend';
import {
  LISTED_SERVICE,
  REQUIRED_CLAIM,
  UNLISTED_SERVICE,
  type Policy,
} from './callers';
import type { Operation } from './listOperations';

/** The parts of a request. `cluster` and `namespace` are `embedded` and `demo`. */
export interface Call {
  path?: Record<string, string | number>;
  query?: Record<string, string>;
  body?: object;
}

export interface Caller {
  credentials: BackstageCredentials;
  policy: Policy;
}

export type Portal = Awaited<ReturnType<typeof startPortal>>;
export type Engines = Pick<TestBackendOptions, 'policy' | 'openRegoEngine'>;

/** The only administrator among users. Ada's team owns the namespace. */
export const ADMINISTRATOR = 'user:default/root';
export const OWNER = 'group:default/platform';
const TEAMS: Partial<Record<string, string>> = {
  'user:default/ada': OWNER,
  'user:default/abe': OWNER,
  'user:default/eve': 'group:default/other',
  'user:default/eli': 'group:default/other',
};

/** A schedule launches only for those whom the catalog has in a team. */
const getEntitiesByRefs: typeof TEST_CATALOG.getEntitiesByRefs = async (
  request,
  options,
) => {
  const { items } = await TEST_CATALOG.getEntitiesByRefs(request, options);
  return {
    items: items.map((entity, index) => {
      const targetRef = TEAMS[request.entityRefs[index] ?? ''];
      const relations = targetRef && [{ type: RELATION_MEMBER_OF, targetRef }];
      return entity && relations ? { ...entity, relations } : entity;
    }),
  };
};

type Action = Parameters<BackstageServices['actionsRegistry']['register']>[0];

const signer = new Signer(generatePrivateKey());

/**
 * The backend on an empty cluster, for one call at a time. Backstage's default auth policy is off, so each route must
 * refuse callers by itself.
 */
export async function startPortal(
  namespace: string,
  {
    administrators = ['*', LISTED_SERVICE, UNLISTED_SERVICE],
    governors = [],
    ...engines
  }: Engines & {
    governors?: string[];
    /** By default, only the policy limits callers. */ administrators?: string[];
  },
) {
  const clock = new FakeClock('2026-11-23T12:10:00Z');
  const now = () => clock.now();
  const store = new InMemoryClusterStore({ namespaces: [namespace], now });
  const [bucket, objects] = [
    new InMemoryArtifactStore(),
    new InMemoryObjects(),
  ];
  const stopNote = new InMemoryLeaseNote();
  const sent: unknown[] = [];
  const actions = new Map<string, Action>();
  let current: Caller | undefined;
  const getCaller = (): Caller => {
    if (!current) throw new Error('Nobody is calling');
    return current;
  };
  const httpAuth = {
    async credentials(_req: Request, options?: { allow?: string[] }) {
      const { credentials } = getCaller();
      const { type } = credentials.principal as { type: string };
      if (options?.allow?.includes(type) ?? true) return credentials;
      throw type === 'none'
        ? new AuthenticationError('Missing credentials')
        : new NotAllowedError(
            `This endpoint does not allow '${type}' credentials`,
          );
    },
  } as HttpAuthService;
  const backend = await serveTestBackend({
    ...engines,
    clock,
    bucket,
    signer,
    connection: { store, stopNote, provisioner: objects },
    settings: { defaultApprovers: ['group:default/risk'] },
    config: {
      administrators,
      provisioning: { namespaces: ['demo'] },
      approvals: {
        cluster: 'embedded',
        namespace: 'demo',
        services: [LISTED_SERVICE],
        governors,
        requiredClaim: REQUIRED_CLAIM,
      },
    },
    backstage: {
      httpAuth,
      catalog: { ...TEST_CATALOG, getEntitiesByRefs },
      actionsRegistry: {
        register: action =>
          void actions.set(action.name, action as unknown as Action),
      },
      userInfo: {
        async getUserInfo({ principal }) {
          const { userEntityRef } = principal as BackstageUserPrincipal;
          const team = TEAMS[userEntityRef] ?? userEntityRef;
          return { userEntityRef, ownershipEntityRefs: [userEntityRef, team] };
        },
      },
      notifications: { send: async message => void sent.push(message) },
      permissions: {
        authorizeConditional: async queries =>
          queries.map(({ permission }) => getCaller().policy(permission)),
        authorize: async queries =>
          queries.map(() => ({ result: AuthorizeResult.DENY })),
      },
    },
  });
  const { db } = backend.services;

  return {
    backend,
    clock,
    store,
    bucket,
    objects,
    async send({ method, path }: Operation, call: Call, caller: Caller) {
      current = caller;
      const values: Call['path'] = {
        cluster: 'embedded',
        namespace: 'demo',
        ...call.path,
      };
      const filled = path.replace(/\{(\w+)\}/g, (_, name) => {
        if (!values[name]) throw new Error(`${path} needs ${name}`);
        return encodeURIComponent(values[name]);
      });
      const query = new URLSearchParams(call.query);
      const response = await fetch(`${backend.url}${filled}?${query}`, {
        method: method.toUpperCase(),
        headers: {
          // The backend caches the permissions of a token.
          Authorization: `Bearer ${randomUUID()}`,
          'Idempotency-Key': randomUUID(),
          ...(call.body && { 'Content-Type': 'application/json' }),
        },
        body: JSON.stringify(call.body),
      });
      return { status: response.status, text: await response.text() };
    },
    /** The names of the MCP tools. */
    tools: [...actions.keys()],
    /** Answers like a route: with 200 and the tool's output, or with the error's name and message. */
    async callTool(name: string, input: object, caller: Caller) {
      current = caller;
      const tool = actions.get(name);
      if (!tool) throw new Error(`There is no tool ${name}`);
      const context = { input, ...caller, logger: SILENT_LOGGER };
      return tool.action(context as never).then(
        (result: unknown) => ({ status: 200, text: JSON.stringify(result) }),
        (error: Error) => ({ status: 400, text: String(error) }),
      );
    },
    /** Everything that a call could change. */
    async readState() {
      return JSON.stringify({
        database: await readTables(db),
        cluster: [store.writes, store.events, [...store.policies]],
        provisioned: [...objects.stored],
        files: [...bucket.objects.keys()],
        stops: stopNote.stored,
        sent,
      });
    },
    async stop() {
      await backend.stop();
      await db.destroy();
    },
  };
}
