import type { SignInPageProps } from '@backstage/plugin-app-react';
import { CompanySignInPage } from './CompanySignInPage';
import { DevelopmentSignInPage } from './DevelopmentSignInPage';
import { useIsDevelopment } from './useIsDevelopment';

/** In development, people choose an example user. */
export const PortalSignInPage = (props: SignInPageProps) =>
  useIsDevelopment() ? (
    <DevelopmentSignInPage {...props} />
  ) : (
    <CompanySignInPage {...props} />
  );
