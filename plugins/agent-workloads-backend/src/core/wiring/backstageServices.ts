import { coreServices, type ServiceRef } from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { notificationService } from '@backstage/plugin-notifications-node';
import { scaffolderServiceRef } from '@backstage/plugin-scaffolder-node';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import { ACTION_SERVICES } from '../execution/BackstageActions';

/** The services that the plugin gets from Backstage, except those that only `plugin.ts` uses. */
export const BACKSTAGE_SERVICES = {
  ...ACTION_SERVICES,
  auditor: coreServices.auditor,
  auth: coreServices.auth,
  catalog: catalogServiceRef,
  discovery: coreServices.discovery,
  events: eventsServiceRef,
  httpAuth: coreServices.httpAuth,
  logger: coreServices.logger,
  notifications: notificationService,
  permissions: coreServices.permissions,
  permissionsRegistry: coreServices.permissionsRegistry,
  scaffolder: scaffolderServiceRef,
  scheduler: coreServices.scheduler,
  signals: signalsServiceRef,
  userInfo: coreServices.userInfo,
};

type Refs = typeof BACKSTAGE_SERVICES;

export type BackstageServices = {
  [Name in keyof Refs]: Refs[Name] extends ServiceRef<infer T> ? T : never;
};
