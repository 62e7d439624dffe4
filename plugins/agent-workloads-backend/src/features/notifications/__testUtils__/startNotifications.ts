import type { Server } from 'node:http';
import {
  coreServices,
  createBackendPlugin,
  createServiceFactory,
  type BackendFeature,
} from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import type { Entity } from '@backstage/catalog-model';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
import {
  notificationService,
  type NotificationSendOptions,
  type NotificationService,
} from '@backstage/plugin-notifications-node';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import type { JsonObject } from '@backstage/types';
import request from 'supertest';
import { GroupMembership } from '../../../core/api/permissions/roles/GroupMembership';
import { DatabaseHistory } from '../../../core/storage/history/DatabaseHistory';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { NotificationSender } from '../../../core/wiring/NotificationSender';
import { NotificationStore } from '../NotificationStore';
import { Notifier } from '../Notifier';
import type { NotifierOptions } from '../NotifierContext';
import { createTestBackend } from '../../../testUtils/createTestBackend';
import { BatchReader } from '../../batches/BatchReader';

type Services = { notifications: NotificationService } & Pick<
  NotifierOptions,
  'log'
> &
  Pick<ConstructorParameters<typeof GroupMembership>[0], 'auth' | 'catalog'>;

interface SeenNotification {
  id: string;
  /** When the person read it. */
  read: unknown;
  payload: NotificationSendOptions['payload'];
}

/** Starts Backstage's notifications, and a plugin that sends them. */
export async function startNotifications(options: {
  entities: Entity[];
  config?: JsonObject;
  features?: BackendFeature[];
}) {
  let services: Services | undefined;
  const sender = createBackendPlugin({
    pluginId: 'agent-workloads',
    register: reg =>
      reg.registerInit({
        deps: {
          auth: coreServices.auth,
          catalog: catalogServiceRef,
          database: coreServices.database,
          notifications: notificationService,
        },
        async init({ database, ...deps }) {
          await DatabaseHistory.create(database);
          const db = await database.getClient();
          services = {
            ...deps,
            log: new NotificationStore(db),
          };
        },
      }),
  });
  const backend = await startTestBackend({
    features: [
      notificationsPlugin,
      sender,
      catalogServiceMock.factory({ entities: options.entities }),
      createServiceFactory({
        service: signalsServiceRef,
        deps: {},
        factory: () => ({ publish: async () => {} }),
      }),
      mockServices.rootConfig.factory({
        data: {
          app: { baseUrl: 'https://portal.example.com' },
          backend: {
            database: { client: 'better-sqlite3', connection: ':memory:' },
          },
          ...options.config,
        },
      }),
      ...(options.features ?? []),
    ],
  });
  if (!services) throw new Error('the sender did not start');
  const ready = services;
  const defaults = createTestBackend().services;
  const server = backend.server as unknown as Server;
  const as = (name: string) =>
    mockCredentials.user.header(`user:default/${name}`);
  return {
    stop: () => backend.stop(),
    notifications: ready.notifications,
    log: ready.log,
    notifierOf: (
      store: ClusterStore,
      rest: Pick<NotifierOptions, 'history' | 'clock'> &
        Partial<NotifierOptions>,
    ) =>
      new Notifier(store, {
        ...defaults,
        batches: new BatchReader(defaults),
        ...ready,
        notifications: new NotificationSender(ready.notifications),
        members: new GroupMembership({ ...ready, clock: rest.clock }),
        ...rest,
      }),
    /** What a person sees on the page of the notifications. */
    async seenBy(name: string): Promise<SeenNotification[]> {
      const { body } = await request(server)
        .get('/api/notifications?limit=1000')
        .set('Authorization', as(name));
      return body.notifications;
    },
    async markRead(name: string, ids: string[]): Promise<void> {
      await request(server)
        .post('/api/notifications/update')
        .set('Authorization', as(name))
        .send({ ids, read: true })
        .expect(200);
    },
    async turnOff(name: string, topic: string): Promise<void> {
      const topics = [{ id: topic, enabled: false }];
      const origins = [{ id: 'plugin:agent-workloads', enabled: true, topics }];
      const answer = await request(server)
        .post('/api/notifications/settings')
        .set('Authorization', as(name))
        .send({ channels: [{ id: 'Web', origins }] });
      if (answer.status !== 200) throw new Error(answer.text);
    },
  };
}
