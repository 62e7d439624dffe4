import { SidebarItem } from '@backstage/core-components';
import SwapHorizIcon from '@material-ui/icons/SwapHoriz';
import { forgetUser } from './developmentUsers';
import { useIsDevelopment } from './useIsDevelopment';

/** The sign-in page appears at the current URL, so the next user lands on the same page. */
function switchUser(): void {
  forgetUser();
  window.location.reload();
}

/** Switches between the sample users. Renders nothing with real sign-in. */
export const SwitchUserItem = () =>
  useIsDevelopment() ? (
    <SidebarItem icon={SwapHorizIcon} text="Switch user" onClick={switchUser} />
  ) : null;
