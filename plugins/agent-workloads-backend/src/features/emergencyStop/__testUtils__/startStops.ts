import { mockCredentials } from '@backstage/backend-test-utils';
import type { Knex } from 'knex';
import request from 'supertest';
import { startPipeline } from '../../../core/wiring/__testUtils__/startPipeline';
import type { Task } from '../../../testUtils/advanceWorkflow';
import { InMemoryLeaseNote } from '../../../testUtils/InMemoryLeaseNote';
import { createTestBackend } from '../../../testUtils/createTestBackend';

export const PROPOSE: Task = { name: 'propose', proposes: true };
export const REVIEW: Task = { name: 'review', gate: true, after: ['propose'] };
export const SLOW: Task = { name: 'slow', isSlow: true };
export const REFUNDS = [100, 200].map(amount => ({
  id: `refund-${amount}`,
  title: `Refund ${amount}`,
  use: 'shop:refund',
  parameters: { amount },
  independent: amount === 200,
}));

/** The API on one replica, and the controller on another one, which only learns of stops from the Lease. */
export async function startStops(knex: Knex) {
  const note = new InMemoryLeaseNote();
  const portal = await startPipeline(knex, {
    connection: { stopNote: note },
  });
  const { store, clock, server } = portal.api;
  const { stops, admit } = createTestBackend({
    clock,
    db: knex,
    connection: { store, stopNote: note },
  }).services;
  stops.start();
  Object.assign(portal.ports, { stops, admit });
  const call = (method: 'get' | 'post', path: string, body?: object) =>
    request(server)
      [method](`/api/agent-workloads${path}`)
      .set('Authorization', mockCredentials.user.header('user:default/ada'))
      .send(body);
  return {
    ...portal,
    note,
    call,
    store,
    clock,
    pull: (scope: object = {}) =>
      call('post', '/emergency-stops', { scope, reason: 'Runaway refunds' }),
    release: (id: string) => call('post', `/emergency-stops/${id}/release`),
    list: async () => (await call('get', '/emergency-stops')).body,
    /** Lets time pass, so that the controller sees the stops, and then lets it work. */
    async wait(ms = 2_000) {
      stops.stop();
      await clock.advance(ms);
      await stops.refresh();
      await portal.settle();
    },
  };
}
