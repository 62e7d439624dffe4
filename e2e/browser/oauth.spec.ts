import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  auth,
  type OAuthClientProvider,
} from '@modelcontextprotocol/sdk/client/auth.js';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import type { OAuthTokens } from '@modelcontextprotocol/sdk/shared/auth.js';
import { expect, test, type Page } from '@playwright/test';
import { isWaiting, Person, refOf } from '../Person';
import { approve, aRequester, ask, endOf, PORTAL } from './asking';
import { freshName } from './freshName';
import { signIn, USERS } from './portal';

const serverUrl = `${PORTAL}/api/mcp-actions/v1/gated`;
/** That of the static client in app-config.yaml. Playwright answers the request, so nothing has to listen there. */
const CALLBACK = 'http://127.0.0.1:8765/callback';

/** Runs the OAuth code flow of the MCP SDK, with consent on this page. */
async function authorize(page: Page): Promise<OAuthClientProvider> {
  let tokens: OAuthTokens | undefined;
  let verifier = '';
  const provider: OAuthClientProvider = {
    redirectUrl: CALLBACK,
    clientMetadata: { client_name: 'Test client', redirect_uris: [CALLBACK] },
    clientInformation: () => ({ client_id: 'database-bot' }),
    tokens: () => tokens,
    saveTokens: value => void (tokens = value),
    codeVerifier: () => verifier,
    saveCodeVerifier: value => void (verifier = value),
    redirectToAuthorization: async url => void (await page.goto(url.href)),
  };
  await page.route(`${CALLBACK}?*`, route => route.fulfill({ body: 'OK' }));
  await auth(provider, { serverUrl });
  await page.getByRole('button', { name: 'Authorize' }).click();
  await page.waitForURL(`${CALLBACK}?*`);
  const authorizationCode = new URL(page.url()).searchParams.get('code') ?? '';
  await auth(provider, { serverUrl, authorizationCode });
  return provider;
}

async function restClientOf(provider: OAuthClientProvider) {
  const token = (await provider.tokens())?.access_token;
  const client = new AgentWorkloadsClient({
    discoveryApi: { getBaseUrl: async id => `${PORTAL}/api/${id}` },
    fetchApi: {
      fetch(input, init) {
        const headers = new Headers(init?.headers);
        headers.set('authorization', `Bearer ${token}`);
        return fetch(input, { ...init, headers });
      },
    },
  });
  return { token, client };
}

test('an approver’s MCP client signs in with OAuth, and can read but not decide', async ({
  browser,
}) => {
  const pipeline = freshName('oauth');
  const rita = await aRequester('pipeline.yaml', pipeline);
  const createDatabase = (name: string, fails: boolean) => ({
    id: name,
    title: `New database ${name}`,
    use: 'scaffolder:execute-template',
    parameters: {
      templateRef: 'template:default/database',
      values: { name, fails },
    },
  });
  const { id, url } = await ask(rita, {
    pipeline,
    approvers: ['user:default/petra'],
    // After the failure, the second action waits for Continue.
    actions: [createDatabase('broken', true), createDatabase('shop', false)],
  });
  const [gate] = (await rita.until(id, isWaiting)).gateHistory;
  const { nodeId = '', evidenceDigest = '' } = gate ?? {};

  const page = await signIn(browser, USERS.platform);
  const authProvider = await authorize(page);
  const first = await restClientOf(authProvider);
  expect(await auth(authProvider, { serverUrl })).toBe('AUTHORIZED');
  const refreshed = await restClientOf(authProvider);
  expect(refreshed.token).not.toBe(first.token);

  const mcp = new Client({ name: 'test', version: '1' });
  await mcp.connect(
    new StreamableHTTPClientTransport(new URL(serverUrl), { authProvider }),
  );
  const { structuredContent } = await mcp.callTool({
    name: 'agent-workloads.get-approval',
    arguments: { id },
  });
  expect(structuredContent).toMatchObject({ state: 'Waiting' });
  await mcp.close();

  const refusal = 'lacks the claim interactive';
  const { version } = await rita.client.getPolicy(refOf(pipeline));
  const policy = { text: '', tests: '', version };
  for (const { client } of [first, refreshed]) {
    const { gateHistory } = await client.getWorkload(refOf(id));
    expect(gateHistory[0]?.viewer).toEqual({
      mayDecide: false,
      reason: expect.stringContaining(refusal),
    });
    await expect(
      client.decide(
        refOf(id),
        nodeId,
        { decision: 'approve', evidenceDigest },
        { idempotencyKey: freshName('decision') },
      ),
    ).rejects.toThrow(refusal);
    await expect(client.putPolicy(refOf(pipeline), policy)).rejects.toThrow(
      refusal,
    );
  }
  const petra = await Person.signIn(PORTAL, 'petra');
  await petra.client.putPolicy(refOf(pipeline), policy);

  await page.goto(url);
  await approve(page);
  const continueButton = page.getByRole('button', { name: 'Continue' });
  await expect(continueButton).toBeVisible();
  for (const { client } of [first, refreshed]) {
    const shown = await client.getGate(refOf(id), { attempt: 1, nodeId });
    expect(shown.mayContinue).toBeFalsy();
    await expect(client.continueActions(refOf(id), nodeId)).rejects.toThrow(
      refusal,
    );
  }
  await continueButton.click();
  const { actions } = await endOf(rita, id);
  expect(actions.map(({ result }) => result?.state)).toEqual([
    'failed',
    'done',
  ]);
  await page.context().close();
});
