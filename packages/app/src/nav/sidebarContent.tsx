import type { ReactElement } from 'react';
import {
  AgentApprovalsIcon,
  AgentApprovalsSidebarItem,
} from '@agent-workloads/backstage-plugin-agent-workloads';
import {
  Sidebar,
  SidebarDivider,
  SidebarGroup,
  SidebarItem,
  SidebarScrollWrapper,
  SidebarSpace,
} from '@backstage/core-components';
import { configApiRef, useApi } from '@backstage/core-plugin-api';
import { NavContentBlueprint } from '@backstage/plugin-app-react';
import { SidebarSearchModal } from '@backstage/plugin-search';
import { UserSettingsSignInAvatar } from '@backstage/plugin-user-settings';
import MenuIcon from '@material-ui/icons/Menu';
import SearchIcon from '@material-ui/icons/Search';
import { useLocation } from 'react-router-dom';
import { SwitchUserItem } from '../signIn';
import { NotificationsItem, UnreadIcon } from './NotificationsItem';
import { SidebarLogo } from './SidebarLogo';

const WorkloadsItem = (props: { icon: ReactElement | null; href: string }) => {
  const { icon, href } = props;
  const { pathname } = useLocation();
  return (
    <SidebarItem
      icon={() => icon}
      to={href}
      text="Runs"
      // Approvals are below it, but have their own item.
      end={pathname.startsWith(`${href}/approvals`)}
    />
  );
};

/** Opens the documents that this portal makes itself. A portal that does not make them shows all that its catalog knows. */
const DocumentationItem = (props: {
  icon: ReactElement | null;
  href: string;
}) => {
  const builder = useApi(configApiRef).getOptionalString('techdocs.builder');
  const own =
    builder === 'external' ? '/default/component/agent-workloads' : '';
  return (
    <SidebarItem icon={() => props.icon} to={props.href + own} text="Docs" />
  );
};

export const sidebarContent = NavContentBlueprint.make({
  params: {
    component: ({ navItems }) => {
      const workloads = navItems.take('page:agent-workloads');
      const docs = navItems.take('page:techdocs');
      const nav = navItems.withComponent(item => (
        <SidebarItem icon={() => item.icon} to={item.href} text={item.title} />
      ));
      // Search has its own place above.
      nav.take('page:search');
      // These have their own items, with a number beside the text.
      nav.take('page:agent-workloads/approvals');
      nav.take('page:notifications');
      return (
        <Sidebar>
          <SidebarLogo />
          <SidebarGroup label="Search" icon={<SearchIcon />} to="/search">
            <SidebarSearchModal />
          </SidebarGroup>
          <SidebarDivider />
          <SidebarGroup label="Menu" icon={<MenuIcon />}>
            {workloads && <WorkloadsItem {...workloads} />}
            <AgentApprovalsSidebarItem />
            {nav.take('page:catalog')}
            {nav.take('page:scaffolder')}
            <SidebarDivider />
            {docs && <DocumentationItem {...docs} />}
            <SwitchUserItem />
            <SidebarScrollWrapper>
              {nav.rest({ sortBy: 'title' })}
            </SidebarScrollWrapper>
          </SidebarGroup>
          <SidebarSpace />
          <SidebarDivider />
          {/* Phones show only the icons of groups, in their bottom bar. Other screens show only what is in them. */}
          {workloads && (
            <SidebarGroup
              label="Approvals"
              icon={<AgentApprovalsIcon />}
              to={`${workloads.href}/approvals`}
            />
          )}
          <SidebarGroup
            label="Notifications"
            icon={<UnreadIcon />}
            to="/notifications"
          >
            <NotificationsItem />
          </SidebarGroup>
          <SidebarGroup
            label="Settings"
            icon={<UserSettingsSignInAvatar />}
            to="/settings"
          >
            {nav.take('page:app-visualizer')}
            {nav.take('page:user-settings')}
          </SidebarGroup>
        </Sidebar>
      );
    },
  },
});
