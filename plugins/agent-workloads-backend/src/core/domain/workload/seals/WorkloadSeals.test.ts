import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  TEST_SEALER,
  TEST_SEALS as SEALS,
  aDecision,
  aGate,
  aWorkflow,
  aWorkload,
} from '../../../../testUtils';
import { formatResolution } from '../../gate/resolution';

const KEY = { workflowUid: 'workflow-uid-1', nodeId: 'n', attempt: 1 };

describe('a resolution', () => {
  const message = SEALS.sealNodeMessage(KEY, {
    state: 'Approved',
    by: ['user:default/grace'],
    comment: 'fine [resolution 0123456789abcdef 00]',
  });

  it('is read back from the message, whatever the comment says', () => {
    expect(SEALS.readNodeMessage(KEY, message)).toEqual({
      state: 'Approved',
      text: 'Approved by user:default/grace: fine [resolution 0123456789abcdef 00]',
    });
  });

  it('says who decided and why, in one line', () => {
    expect(
      formatResolution({
        state: 'Rejected',
        by: ['user:default/grace', 'user:default/linus'],
        comment: ' too\n  risky ',
      }),
    ).toBe('Rejected by user:default/grace, user:default/linus: too risky');
  });

  it.each(['Rejected', 'TimedOut'] as const)('is read back as %s', state => {
    const text = SEALS.sealNodeMessage(KEY, {
      state,
      by: [],
    });
    expect(SEALS.readNodeMessage(KEY, text)).toEqual({
      state,
      text: state,
    });
  });

  it.each<[string, string | undefined, typeof KEY]>([
    ['another word', message.replace('Approved', 'Rejected'), KEY],
    ['another gate', message, { ...KEY, nodeId: 'm' }],
    ['another attempt', message, { ...KEY, attempt: 2 }],
    ['no seal', 'Approved by user:default/eve', KEY],
    ['no message', undefined, KEY],
    ['an unknown state', 'Granted [resolution 0123456789abcdef 00]', KEY],
  ])('is none with %s', (_what, text, key) => {
    expect(SEALS.readNodeMessage(key, text)).toBeUndefined();
  });
});

describe('seals', () => {
  const gate = aGate();
  const isTrusted = (one: WorkloadGate) => SEALS.readGate(one).trusted;

  it.each(['openedAt', 'deadline', 'evidenceDigest', 'name'] as const)(
    'of a gate break with its %s',
    field => {
      expect(isTrusted(gate)).toBe(true);
      expect(isTrusted({ ...gate, [field]: 'x' })).toBe(false);
    },
  );

  it('of a gate hold whatever happens at it', () => {
    const later = {
      ...gate,
      state: 'Approved' as const,
      decisions: [],
      evidenceChanged: true,
    };
    expect(isTrusted(later)).toBe(true);
  });

  it.each(['by', 'decision', 'comment', 'at', 'id', 'evidenceDigest'] as const)(
    'of a decision break with its %s',
    field => {
      const decision = aDecision(gate);
      expect(SEALS.hasRecorded(gate, decision)).toBe(true);
      expect(
        SEALS.hasRecorded(gate, {
          ...decision,
          [field]: 'reject',
        }),
      ).toBe(false);
    },
  );

  it('of a decision mean nothing at another gate', () => {
    const decision = aDecision(gate);
    expect(SEALS.hasRecorded(aGate({ nodeId: 'x' }), decision)).toBe(false);
  });

  it('of a run request cover all of it', () => {
    const request = SEALS.sealRunRequest({
      id: 'r',
      attempt: 2,
      specDigest: 'd',
      by: 'x',
      at: 'now',
    });
    const holds = (changes: object) =>
      SEALS.readRequests({ runRequests: [{ ...request, ...changes }] }).requests
        .length === 1;
    expect(holds({})).toBe(true);
    expect(holds({ attempt: 3 })).toBe(false);
    expect(holds({ changes: { objective: 'Delete the shop' } })).toBe(false);
  });

  it('of a stop request cover all of it', () => {
    const request = SEALS.sealStopRequest({
      attempt: 1,
      strategy: 'Stop',
      by: 'x',
      at: 'now',
    });
    const holds = (changes: object) =>
      SEALS.readRequests({ stopRequest: { ...request, ...changes } })
        .stopRequest !== undefined;
    expect(holds({})).toBe(true);
    expect(holds({ attempt: 2 })).toBe(false);
    expect(holds({ strategy: 'Terminate' })).toBe(false);
  });

  it('of an outcome cover all of it, at its gate only', () => {
    const resolution = SEALS.sealResolution(gate, {
      state: 'Approved',
      by: ['user:default/grace'],
      at: '2026-11-23T12:10:00Z',
    });
    const read = (at: WorkloadGate, record = resolution) =>
      SEALS.readGate({ ...at, resolution: record }).resolution;
    expect(read(gate)).toEqual(resolution);
    expect(resolution.by).toEqual(['user:default/grace']);
    expect(SEALS.readGate(gate).resolution).toBeUndefined();
    expect(read(aGate({ nodeId: 'x' }))).toBeUndefined();
    expect(
      read(gate, { ...resolution, by: ['user:default/eve'] }),
    ).toBeUndefined();
    expect(read(gate, { ...resolution, comment: 'x' })).toBeUndefined();
  });

  it('of what an attempt started with hold for that attempt only', () => {
    const workflow = (text: string) =>
      aWorkflow('scraping', {
        metadata: { annotations: { 'agent-workloads.io/terms': text } },
      });
    const { terms } = gate;
    const { spec } = aWorkload();
    const good = SEALS.sealStart(1, { terms, spec });
    expect(SEALS.readStart(workflow(good), 1)).toEqual({ terms, spec });
    // Releases without targets sealed exactly these fields.
    const mac = TEST_SEALER.seal('attempt', SEALS.scope, {
      attempt: 1,
      terms,
      spec,
    });
    expect(good).toBe(JSON.stringify({ terms, spec, mac }));
    expect(SEALS.readStart(workflow(good), 2)).toBeUndefined();
    for (const [text, other] of [
      ['strict', 'permissive'],
      ['Compare the prices', 'Delete the shop'],
    ] as const) {
      expect(good).toContain(text);
      expect(
        SEALS.readStart(workflow(good.replaceAll(text, other)), 1),
      ).toBeUndefined();
    }
    expect(SEALS.readStart(workflow('{'), 1)).toBeUndefined();
    expect(SEALS.readStart(aWorkflow(), 1)).toBeUndefined();
  });
});
