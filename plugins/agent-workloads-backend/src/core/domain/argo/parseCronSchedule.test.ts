import { parseCronSchedule } from './parseCronSchedule';

it.each([
  ['0 2 * * 1-7', ''],
  ['0 2 * * SAT-SUN', ''],
  ['0 2 L * *', ''],
  ['0 2 * * MON#2', ''],
  ['0 0 2 * * *', ''],
  ['*/0 * * * *', ''],
  ['@reboot', ''],
  ['@Daily', ''],
  ['@every 1d', ''],
  ['@daily', 'PST'],
  ['@daily', 'europe/berlin'],
  ['CRON_TZ=UTC @daily', 'UTC'],
])('says that Argo refuses %s %s', (schedule, timeZone) => {
  expect(parseCronSchedule(schedule, timeZone)).toHaveProperty('refusal');
});

it.each([
  ['5/20 ? */1 jan-MAR,dec *', { schedule: '5,25,45 * * 1,2,3,12 *' }],
  [
    'TZ=Asia/Kolkata @weekly',
    { schedule: '0 0 * * 0', timeZone: 'Asia/Kolkata' },
  ],
  ['0 0 30 2 mon', { schedule: '0 0 30 2 1' }],
  ['@every 1h30m', { intervalSeconds: 5_400 }],
])('reads %s', (schedule, expected) => {
  expect(parseCronSchedule(schedule, '')).toMatchObject(expected);
});
