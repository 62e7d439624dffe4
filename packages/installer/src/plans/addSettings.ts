import type { AppFolder } from '../app/AppFolder';
import { planSettings } from '../config/planSettings';
import type { Options } from '../options';
import { parseApprovers } from '../parseRequest';
import { getErrorMessage } from '../text';

/** Returns the lines for the plan. Unless an option asks for the settings, a config that it can't edit stops nothing. */
export function addSettings(app: AppFolder, options: Options): string[] {
  const approvers = parseApprovers(options.approvers);
  const defaultApprovers = options.connect ? undefined : approvers;
  try {
    planSettings(app, { canLaunch: Boolean(approvers), defaultApprovers });
    return [];
  } catch (error) {
    if (defaultApprovers) throw error;
    return [`The other settings weren't checked. ${getErrorMessage(error)}`];
  }
}
