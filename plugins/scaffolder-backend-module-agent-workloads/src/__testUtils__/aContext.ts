import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  createMockDirectory,
  mockCredentials,
  mockServices,
} from '@backstage/backend-test-utils';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import type { JsonValue } from '@backstage/types';
import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { BackendOptions } from '../support';

/** URL of the backend in the mocked discovery. */
export const BASE = 'http://localhost:0/api/agent-workloads';

/** Short pauses, for fast tests. */
export const QUICK = { initialMs: 1, maxMs: 5 };

/** The API's client with mocked services. */
export const portal: BackendOptions = {
  api: new AgentWorkloadsClient({ discoveryApi: mockServices.discovery() }),
  auth: mockServices.auth(),
};

/** Authorization header of a request on behalf of Petra. */
export const TOKEN_OF_PETRA = `Bearer ${mockCredentials.service.token({
  onBehalfOf: mockCredentials.user('user:default/petra'),
  targetPluginId: 'agent-workloads',
})}`;

/** A step's context with its log, outputs and checkpoints. A test can pass the checkpoints to a second try. */
export function aContext<C extends { input: object }>(options: {
  input: C['input'];
  workspacePath?: string;
  isDryRun?: boolean;
  signal?: AbortSignal;
  /** Checkpoints by key. The step adds to them. */
  checkpoints?: Map<string, JsonValue>;
}) {
  const { checkpoints = new Map<string, JsonValue>(), ...rest } = options;
  const log: string[] = [];
  const outputs: Record<string, unknown> = {};
  const logger = mockServices.logger.mock();
  for (const level of ['info', 'warn', 'error'] as const)
    logger[level].mockImplementation((message: string) =>
      log.push(String(message)),
    );
  const context = {
    ...createMockActionContext(),
    ...rest,
    logger,
    task: { id: 'task-1' },
    getInitiatorCredentials: async () =>
      mockCredentials.user('user:default/petra'),
    output: (name: string, value: unknown) => {
      outputs[name] = value;
    },
    async checkpoint<T>({ key, fn }: { key: string; fn: () => T }) {
      const kept = checkpoints.get(key);
      if (kept !== undefined) return kept;
      const value = await fn();
      // The scaffolder also stores JSON.
      checkpoints.set(key, JSON.parse(JSON.stringify(value ?? {})));
      return value;
    },
    // Each action has its own input and output types.
  } as unknown as C;
  return { context, log, outputs, checkpoints };
}

/** A workspace folder for files. */
export function aWorkspace() {
  const directory = createMockDirectory();
  return {
    path: directory.path,
    write(files: Record<string, string>) {
      directory.clear();
      for (const [name, text] of Object.entries(files)) {
        const file = join(directory.path, name);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, text);
      }
    },
  };
}
