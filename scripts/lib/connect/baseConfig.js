// @ts-check
'use strict';
/** The config that the installer writes is in ./config, which docs/how-to/other-ways-to-install.md quotes. */
const fs = require('node:fs');
const { inRoot } = require('../settings');
const { quoteForYaml } = require('./text');

const AGENT_FILES = `  artifacts:
    s3:
      endpoint: \${AGENT_WORKLOADS_S3_ENDPOINT}
      accessKeyId: \${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: \${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
`;

/** @type {(key: 'agentWorkloads' | 'backend') => string} */
const readConfigBlock = key =>
  fs
    .readFileSync(inRoot('scripts/lib/connect/config', `${key}.yaml`), 'utf8')
    .replaceAll('\r', '');

/**
 * Leaves out `approvals`, whose namespace the installer doesn't create. It edits lines, because `--from registry` works
 * in a clone that has no YAML library yet.
 * @type {(options: { kubeconfig?: string, approvers?: string, name?: string, inCluster?: boolean }) => string}
 */
function buildBaseConfig({
  kubeconfig,
  approvers,
  name = 'production',
  inCluster,
}) {
  const access = inCluster
    ? 'inCluster: true'
    : kubeconfig && `kubeconfig: ${quoteForYaml(kubeconfig)}`;
  return readConfigBlock('agentWorkloads')
    .replace(/(?<=- name: ).*/, quoteForYaml(name))
    .replace(/^ {2}approvals:.*\n(?: {4}.*\n)*/m, '')
    .replace(/^( +approvers:).*\n/m, (_, key) =>
      approvers ? `${key} [${approvers}]\n` : '',
    )
    .replace(/^( +)url:.*\n(?:\1.*\n)*/m, (lines, indent) =>
      access ? `${indent}${access}\n` : lines,
    );
}

/**
 * Agents also store files.
 * @type {(options: { kubeconfig: string, approvers: string, administrators: string[] }) => string}
 */
const buildAgentConfig = ({ administrators, ...options }) =>
  `${buildBaseConfig(options)}  administrators: [${administrators
    .map(one => (one === '*' ? "'*'" : one))
    .join(', ')}]\n${AGENT_FILES}`;

module.exports = { buildAgentConfig, buildBaseConfig, readConfigBlock };
