'use strict';
/** The reference page that `npm run generate` writes for the config. */
const { renderSections } = require('./schemaReference');

const CONFIG_EXAMPLE = `agentWorkloads:
  clusters:
    - name: production
      inCluster: true
  namespaceSelector: agent-workloads.io/environment=true
  integrity:
    key: \${AGENT_WORKLOADS_INTEGRITY_KEY}
  defaults:
    approvers: [group:default/approvers]`;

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

This page is generated from the plugins' \`config.d.ts\` files by \`npm run generate\`. The [glossary](../concepts.md#glossary) explains the terms.

${renderSections(root.properties.agentWorkloads, 'agentWorkloads', '')}

## Catalog and search modules

${renderModuleSection(root, 'catalog', 'providers')}

${renderModuleSection(root, 'search', 'collators')}
`;
}

/** Throws if a field of a parsed CRD has no description, because `kubectl explain` is its reference. */
function checkDescriptions(crd) {
  const { spec, status } =
    crd.spec.versions[0].schema.openAPIV3Schema.properties;
  renderSections(spec, 'spec');
  renderSections(status, 'status');
}

module.exports = { checkDescriptions, renderConfigPage };
