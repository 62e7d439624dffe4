'use strict';
/** The reference pages that `npm run generate` writes for the config and the custom resources. */
const {
  getDescription,
  pickFields,
  renderSections,
} = require('./schemaReference');

const formatNotice = source =>
  `This page is generated from ${source} by \`npm run generate\`. The [glossary](../concepts.md#glossary) explains the terms.`;

const CONFIG_EXAMPLE = `agentWorkloads:
  clusters:
    - name: production
      inCluster: true
  namespaceSelector: agent-workloads.io/environment=true
  integrity:
    key: \${AGENT_WORKLOADS_INTEGRITY_KEY}
  defaults:
    approvers: [group:default/approvers]`;

const EXAMPLE_SPECS = {
  AgentWorkload: `
  objective: Refund this week's open complaints
  orchestration:
    workflowTemplateRef:
      name: refunds
  approval:
    approvers: [group:default/approvers]
  timeouts:
    suspendGate: 86400`,
  AgentWorkloadSchedule: `
  schedule: 0 6 * * 1
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  workloadTemplate:
    spec:
      objective: Refund this week's open complaints
      orchestration:
        workflowTemplateRef:
          name: refunds
      timeouts:
        suspendGate: 259200`,
};

/** The fields of `status` that scripts read. The others are the controller's own records. */
const STATUS_FIELDS = {
  AgentWorkload: [
    'observedGeneration',
    'phase',
    'state',
    'message',
    'attempt',
    'argoPhase',
    'progress',
    'startedAt',
    'finishedAt',
    'conditions.type',
    'conditions.status',
    'argoWorkflow.name',
    'gates.name',
    'gates.state',
    'gates.deadline',
  ],
  AgentWorkloadSchedule: [
    'lastScheduleTime',
    'conditions.type',
    'conditions.status',
  ],
};

/** Renders the settings that a module adds to another plugin's section. */
function renderModuleSection(root, plugin, group) {
  const schema =
    root.properties[plugin].properties[group].properties.agentWorkloads;
  // Backstage documents the fields of a task schedule.
  const schedule = { description: schema.properties.schedule.description };
  return renderSections(
    { ...schema, properties: { ...schema.properties, schedule } },
    `${plugin}.${group}.agentWorkloads`,
  );
}

/** Takes the merged config schema of all plugins. */
function renderConfigPage(root) {
  return `# Configuration

These are all the settings that Agent Workloads reads from \`app-config.yaml\`. Only \`clusters\` and \`integrity\` are required:

\`\`\`yaml
${CONFIG_EXAMPLE}
\`\`\`

The headings below are paths under \`agentWorkloads\`, except for those of the [catalog and search modules](#catalog-and-search-modules). Take the values marked as secret from environment variables or files.

${formatNotice("the plugins' `config.d.ts` files")}

${renderSections(root.properties.agentWorkloads, 'agentWorkloads', '')}

## Catalog and search modules

${renderModuleSection(root, 'catalog', 'providers')}

${renderModuleSection(root, 'search', 'collators')}
`;
}

/** Takes a parsed CRD, and its path in the repository. */
function renderResourcePage(crd, file) {
  const { group, names, versions } = crd.spec;
  const root = versions[0].schema.openAPIV3Schema;
  const { status } = root.properties;
  // `kubectl explain` shows the fields that the page leaves out, so they need descriptions too.
  renderSections(status, 'status');
  return `# ${names.kind}

${getDescription(root, names.kind)}

\`\`\`yaml
apiVersion: ${group}/${versions[0].name}
kind: ${names.kind}
metadata:
  name: refunds
  namespace: team-a
spec:${EXAMPLE_SPECS[names.kind]}
\`\`\`

The resource's short name is \`${
    names.shortNames[0]
  }\`. This page lists all of \`spec\`, and the fields of \`status\` that scripts read. \`kubectl explain ${
    names.singular
  }.status\` has the rest.

${formatNotice(`[the CRD](../../${file})`)}

${renderSections(root.properties.spec, 'spec')}

${renderSections(pickFields(status, STATUS_FIELDS[names.kind]), 'status')}
`;
}

module.exports = { renderConfigPage, renderResourcePage };
