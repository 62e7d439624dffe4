import ReactDOM from 'react-dom/client';
import { createApp } from '@backstage/frontend-defaults';
import {
  ApiBlueprint,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import { signalApiRef } from '@backstage/plugin-signals-react';
import catalogPlugin from '@backstage/plugin-catalog/alpha';
import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import plugin from '../../src/alpha';
import { agentWorkloadsApiRef } from '../../src/api';
import { FakeSignals } from '../../src/__testUtils__/FakeSignals';
import { RecordedPortal } from '../RecordedPortal';
import { signedIn } from '../signedIn';

/* The plugin's real pages on recorded answers, for the benchmark `log`. */
const query = new URLSearchParams(window.location.search);
/** Half of the lines are JSON, and some have colours. */
const lineOf = (n: number) =>
  n % 2 === 0
    ? `{"time":"2026-12-01T12:00:00Z","level":"info","msg":"page ${n} was read","url":"https://shop.example/${n}","ms":${
        n % 997
      }}\n`
    : `\u001b[32mok\u001b[0m ${n} the prices of this page are complete\n`;

const logClient = new AgentWorkloadsClient({
  discoveryApi: { getBaseUrl: async () => window.location.origin },
  fetchApi: {
    fetch(url, { signal } = {}) {
      const { searchParams } = new URL(String(url));
      // That is the uid of the recorded run.
      searchParams.delete('uid');
      return fetch(`${query.get('log')}?${searchParams}`, { signal });
    },
  },
});

class MeasuredApi extends RecordedPortal {
  /** `?lines=100000` sets the length of every log, and `?log=URL` takes it from a backend instead. */
  override async *readLog(
    ...args: Parameters<AgentWorkloadsClient['readLog']>
  ): AsyncGenerator<string, void> {
    if (query.has('log')) {
      yield* logClient.readLog(...args);
      return;
    }
    const lines = Number(query.get('lines'));
    yield '';
    for (let first = 0; first < lines; first += 1000)
      yield Array.from({ length: 1000 }, (_, n) => lineOf(first + n)).join('');
  }
}

const inMemory = createFrontendModule({
  pluginId: 'agent-workloads',
  extensions: [
    ApiBlueprint.make({
      params: define =>
        define({
          api: agentWorkloadsApiRef,
          deps: {},
          factory: () => new MeasuredApi(),
        }),
    }),
  ],
});
const aroundThePages = createFrontendModule({
  pluginId: 'app',
  extensions: [
    signedIn,
    ApiBlueprint.make({
      name: 'signals',
      params: define =>
        define({
          api: signalApiRef,
          deps: {},
          factory: () => new FakeSignals(),
        }),
    }),
  ],
});

const app = createApp({
  features: [catalogPlugin, plugin, inMemory, aroundThePages],
});
const root = document.getElementById('root');
if (root) ReactDOM.createRoot(root).render(app.createRoot());
