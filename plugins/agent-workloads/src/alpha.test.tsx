import { screen } from '@testing-library/react';
import { renderTestApp } from '@backstage/frontend-test-utils';
import {
  ApiBlueprint,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import { RecordedPortal } from '../dev/RecordedPortal';
import * as fields from './fields/definitions';
import plugin from './alpha';
import { agentWorkloadsApiRef } from './api';

const fake = createFrontendModule({
  pluginId: 'agent-workloads',
  extensions: [
    ApiBlueprint.make({
      params: defineParams =>
        defineParams({
          api: agentWorkloadsApiRef,
          deps: {},
          factory: () => new RecordedPortal({ workloads: [] }),
        }),
    }),
  ],
});

describe('the plugin in the new frontend system', () => {
  it('has its page at /agent-workloads', async () => {
    renderTestApp({
      features: [plugin, fake],
      initialRouteEntries: ['/agent-workloads'],
    });
    expect(
      await screen.findByText('No runs yet', {}, { timeout: 60_000 }),
    ).toBeInTheDocument();
  });

  it('leads from its second item in the sidebar to the inbox', async () => {
    renderTestApp({
      features: [plugin, fake],
      initialRouteEntries: ['/agent-workloads-approvals'],
    });
    expect(
      await screen.findByRole(
        'tab',
        { name: /^Approvals/, selected: true },
        { timeout: 60_000 },
      ),
    ).toBeInTheDocument();
  });

  it.each([
    'scaffolder-form-field:agent-workloads/cluster',
    'scaffolder-form-field:agent-workloads/environment',
    'scaffolder-form-field:agent-workloads/pipeline',
    'scaffolder-form-field:agent-workloads/parameters',
    'scaffolder-form-field:agent-workloads/namespace-name',
    'scaffolder-form-field:agent-workloads/urls',
    'entity-card:agent-workloads/workloads',
    'entity-content:agent-workloads/workloads',
    'search-result-list-item:agent-workloads',
    'search-filter-result-type:agent-workloads',
    'home-page-widget:agent-workloads/approvals',
  ] as const)('extends other pages with %s', id => {
    expect(plugin.getExtension(id)).toBeDefined();
  });

  it('names its fields as templates do', () => {
    const names = Object.values(fields).map(({ name }) => name);
    expect(names.sort()).toEqual([
      'AgentWorkloadArgoNamespaceDelivery',
      'AgentWorkloadArgoNamespaceName',
      'AgentWorkloadChanges',
      'AgentWorkloadClusterPicker',
      'AgentWorkloadDraft',
      'AgentWorkloadEntityPicker',
      'AgentWorkloadEnvironmentPicker',
      'AgentWorkloadEnvironmentValue',
      'AgentWorkloadForm',
      'AgentWorkloadNamedList',
      'AgentWorkloadNamespaceName',
      'AgentWorkloadParameter',
      'AgentWorkloadParameters',
      'AgentWorkloadPipelineName',
      'AgentWorkloadPipelinePicker',
      'AgentWorkloadRemoval',
      'AgentWorkloadRepository',
      'AgentWorkloadSecretPicker',
      'AgentWorkloadServicePicker',
      'AgentWorkloadSummary',
      'AgentWorkloadUrls',
    ]);
  });
});
