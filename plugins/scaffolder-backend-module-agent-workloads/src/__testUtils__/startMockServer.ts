import { setupServer, type SetupServer } from 'msw/node';

/**
 * Runs a mock server during the tests of a file, which fails every request without a handler. Backstage's
 * `registerMswTestHooks` passes an option that msw 3 ignores, so such requests would reach the network.
 */
export function startMockServer(): SetupServer {
  const server = setupServer();
  beforeAll(() => server.listen({ onUnhandledFrame: 'error' }));
  afterEach(() => server.resetHandlers());
  afterAll(() => server.close());
  return server;
}
