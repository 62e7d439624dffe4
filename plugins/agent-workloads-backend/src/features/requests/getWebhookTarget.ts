import { InputError } from '@backstage/errors';
import type { ApprovalsConfig } from '../../core';

/** The webhook config for this URL. Throws unless the config lists its origin. */
export function getWebhookTarget(
  address: string,
  listed: ApprovalsConfig['webhooks'],
): ApprovalsConfig['webhooks'][number] {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password)
    throw new InputError(
      'The webhook must be an http(s) URL without a password',
    );
  const found = listed.find(({ origin }) => origin === url.origin);
  if (!found)
    throw new InputError(
      `Webhooks can't be sent to ${url.origin}. An administrator can add it to agentWorkloads.approvals.webhooks in app-config`,
    );
  return found;
}
