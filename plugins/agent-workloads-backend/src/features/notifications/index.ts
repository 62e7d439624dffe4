export { findScheduleOwner, MAX_NOTIFICATION_RECIPIENTS } from './recipients';
export { buildNotificationScope, TOPICS } from './gateNotifications';
export { neutralizeMarkup } from './neutralizeMarkup';
