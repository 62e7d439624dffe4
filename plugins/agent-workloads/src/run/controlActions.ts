/** What people can do with a run, in the order of the menu. */
export const CONTROL_ACTIONS = [
  'runAgain',
  'stop',
  'terminate',
  'delete',
] as const;

export type ControlAction = (typeof CONTROL_ACTIONS)[number];
