import { SignInPage } from '@backstage/core-components';
import type { SignInPageProps } from '@backstage/plugin-app-react';
import { oidcAuthApiRef } from './oidcAuth';

/** Lets people sign in with OpenID Connect. */
export const CompanySignInPage = (props: SignInPageProps) => (
  <SignInPage
    {...props}
    title="Agent Workloads"
    provider={{
      id: 'oidc',
      title: 'Sign in',
      message: 'Use your company account.',
      apiRef: oidcAuthApiRef,
    }}
  />
);
