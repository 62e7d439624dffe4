import plugin from '@agent-workloads/backstage-plugin-agent-workloads/alpha';
import { renderApp } from './renderApp';

renderApp(plugin);
