import { configApiRef, useApi } from '@backstage/core-plugin-api';

/** Whether people sign in as sample users. */
export const useIsDevelopment = (): boolean =>
  useApi(configApiRef).getOptionalString('auth.environment') === 'development';
