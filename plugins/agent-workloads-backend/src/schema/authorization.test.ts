import type { Router } from 'express';
import { RegoEngine } from '../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../core/policy/RegoPolicyEvaluator';
import { FRAME } from '../features/policies/__testUtils__/pastGates';
import { ACCESS_RULES } from './__testUtils__/accessRules';
import {
  allowIf,
  allowIn,
  CREDENTIALS,
  type CallerKind,
  type Policy,
} from './__testUtils__/callers';
import { listOperations } from './__testUtils__/listOperations';
import {
  ADA,
  LINUS,
  startBusyPortal,
  type BusyPortal,
} from './__testUtils__/startBusyPortal';
import { startPortal, type Portal } from './__testUtils__/startPortal';

const OPERATIONS = listOperations();
const KINDS = Object.keys(CREDENTIALS) as CallerKind[];
const EITHER = expect.any(Boolean);
const TIMEOUT_MS = 120_000;
jest.setTimeout(TIMEOUT_MS);

const rego = new RegoEngine({ timeoutMs: TIMEOUT_MS });
const policy = new RegoPolicyEvaluator({
  settings: { teams_may_overrule: FRAME },
  timeoutMs: TIMEOUT_MS,
});
const engines = { policy, openRegoEngine: () => rego };

let busy: BusyPortal;
/** It has none of the objects, and doesn't know their namespace. */
let empty: Portal;

beforeAll(async () => {
  empty = await startPortal('empty', engines);
  busy = await startBusyPortal(engines);
});
afterAll(() => Promise.all([busy, empty, rego, policy].map(one => one.stop())));

it('has an access rule for each operation, and no others', () => {
  expect(Object.keys(ACCESS_RULES).sort()).toEqual(
    OPERATIONS.map(({ id }) => id).sort(),
  );
});

const only = (names: string[]) =>
  allowIf(name => names.includes(name.replace('agentworkload.', '')));
const allBut = (names: string[]) =>
  allowIf(name => !names.includes(name.replace('agentworkload.', '')));

describe.each(OPERATIONS)('$id', operation => {
  const rule = ACCESS_RULES[operation.id];
  if (!rule) return;
  const {
    callers,
    request = {},
    isList,
    alternatives = [],
    reveals = [],
  } = rule;
  const needs = 'needs' in rule ? rule.needs : [];
  const refusal = isList ? /^200$/ : /^40[34]$/;

  async function send(
    kind: CallerKind,
    permissions: Policy,
    user = rule?.user ?? ADA,
  ) {
    const call = typeof request === 'function' ? await request(busy) : request;
    const caller = {
      credentials: CREDENTIALS[kind](user),
      policy: permissions,
    };
    const before = await busy.readState();
    const { status, text } = await busy.send(operation, call, caller);
    const hasChanged = (await busy.readState()) !== before;
    if (hasChanged) {
      await busy.stop();
      busy = await startBusyPortal(engines);
    }
    const ifEmpty = await empty.send(operation, call, caller);
    // The objects make no difference, so the caller can't even tell whether they exist.
    const seesNothing = status === ifEmpty.status && text === ifEmpty.text;
    return { kind, status: String(status), text, hasChanged, seesNothing };
  }

  /** `text` is there for the message of a failure. */
  const refused = (
    kind: CallerKind,
    status: RegExp,
    seesNothing: unknown = true,
  ) => ({
    kind,
    status: expect.stringMatching(status),
    text: expect.any(String),
    hasChanged: false,
    seesNothing,
  });

  // Most of these change the portal, which must then be built again. `npm test` still has every refusal.
  it.each(callers)('allows %s @exhaustive', async kind => {
    const permissions =
      'isOwnerOnly' in rule ? allBut([]) : only([...needs, ...reveals]);
    expect(await send(kind, permissions)).toEqual({
      kind,
      status: expect.stringMatching(/^20[01]$/),
      text: expect.any(String),
      hasChanged: EITHER,
      // An empty list would prove nothing about the callers who must see nothing.
      seesNothing: isList ? false : EITHER,
    });
  });

  it('refuses all other kinds of callers, even with every permission', async () => {
    for (const kind of KINDS.filter(one => !callers.includes(one)))
      expect(await send(kind, allBut([]))).toEqual(
        kind === 'no credentials'
          ? refused(kind, /^401$/)
          : refused(kind, /^403$/, EITHER),
      );
  });

  if ('isOwnerOnly' in rule)
    it('gives nothing to another user with every permission', async () => {
      expect(await send('a user', allBut([]), LINUS)).toEqual(
        refused('a user', refusal),
      );
    });

  if (needs.length === 0) return;

  it('gives nothing to callers who are denied everything', async () => {
    for (const kind of callers)
      expect(await send(kind, only([]))).toEqual(refused(kind, refusal));
  });

  it('gives nothing to a user whose permissions are for another namespace', async () => {
    expect(await send('a user', allowIn('other'))).toEqual(
      refused('a user', refusal),
    );
  });

  it.each(needs)('refuses a user who lacks only %s', async name => {
    expect(await send('a user', allBut([name, ...alternatives]))).toEqual(
      refused('a user', refusal, isList ?? EITHER),
    );
  });

  for (const name of reveals)
    it(`shows less without ${name}`, async () => {
      const { text } = await send('a user', allBut([]));
      expect((await send('a user', allBut([name]))).text).not.toBe(text);
    });
});

function listRoutes({ stack }: Router): string[] {
  return stack.flatMap(({ route, handle, regexp }) => {
    // Middleware with a path of its own can answer like a route.
    if (!route && !regexp.test('/')) return `use ${regexp}`;
    if (!route) return 'stack' in handle ? listRoutes(handle as Router) : [];
    const path = route.path.replace(/:(\w+)/g, '{$1}');
    return route.stack.map(({ method }) => `${method} ${path}`);
  });
}

it('has a route for each operation, and no others', () => {
  expect(new Set(listRoutes(empty.backend.router))).toEqual(
    new Set([
      ...OPERATIONS.map(({ method, path }) => `${method} ${path}`),
      // Backstage serves the document itself.
      'get /openapi.json',
    ]),
  );
});
