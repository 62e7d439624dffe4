import { SidebarItem } from '@backstage/core-components';
import DoneAllIcon from '@material-ui/icons/DoneAll';
import { useLinks } from '../shared/hooks/useLinks';
import { withPlaceholder } from './withPlaceholder';

const PlainItem = () => (
  <SidebarItem
    icon={DoneAllIcon}
    to={useLinks().approvals()}
    text="Approvals"
  />
);

const Item = withPlaceholder(
  () => import('../lazyParts').then(m => m.LiveApprovalsItem),
  PlainItem,
);

/**
 * A sidebar item that links to the Approvals page and counts the user's pending
 * approvals.
 *
 * @public
 */
export const AgentApprovalsSidebarItem = () => <Item />;
