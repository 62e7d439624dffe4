import { isUserOrGroup } from '../../../domain/pipeline/connected/launchers';

/** The user of Backstage's guest sign-in, whom no catalog has. Production refuses that sign-in. */
const DEVELOPMENT_GUEST = 'user:development/guest';

/** Whether an entry of `administrators` names a user or group that the catalog should have. */
export function isCatalogRef(entry: string): boolean {
  return isUserOrGroup(entry) && entry !== DEVELOPMENT_GUEST;
}
