import { quoteForYaml } from '../text';

const AGENT_FILES = `  artifacts:
    s3:
      endpoint: \${AGENT_WORKLOADS_S3_ENDPOINT}
      accessKeyId: \${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: \${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
`;

/** The config that the installer writes. docs/how-to/other-ways-to-install.md quotes it. */
export const CONFIG_BLOCKS = {
  agentWorkloads: `agentWorkloads:
  clusters:
    - name: production
      url: \${AGENT_WORKLOADS_URL}
      caData: \${AGENT_WORKLOADS_CA}
      serviceAccountToken: \${AGENT_WORKLOADS_TOKEN}
  namespaceSelector: agent-workloads.io/environment=true
  cleanup:
    after: { days: 30 } # then finished runs are only in the archive
  integrity:
    key: \${AGENT_WORKLOADS_INTEGRITY_KEY}
  signing:
    key: \${AGENT_WORKLOADS_SIGNING_KEY}
  approvalFloor: { threshold: '0.95', opaPolicy: strict }
  defaults:
    approvers: [group:default/guests]
    gateSeconds: 259200 # three days, except in connected namespaces
  approvals:
    cluster: production
    namespace: agent-workloads-approvals
`,
  backend: `backend:
  database:
    connection: { directory: ../../.cache/database }
`,
};

/** Leaves out `approvals`, whose namespace the installer doesn't create. */
export function buildBaseConfig({
  kubeconfig,
  approvers,
  name = 'production',
  inCluster,
}: {
  kubeconfig?: string;
  approvers?: string;
  name?: string;
  inCluster?: boolean;
}): string {
  const access = inCluster
    ? 'inCluster: true'
    : kubeconfig && `kubeconfig: ${quoteForYaml(kubeconfig)}`;
  return CONFIG_BLOCKS.agentWorkloads
    .replace(/(?<=- name: ).*/, quoteForYaml(name))
    .replace(/^ {2}approvals:.*\n(?: {4}.*\n)*/m, '')
    .replace(/^( +approvers:).*\n/m, (_, key) =>
      approvers ? `${key} [${approvers}]\n` : '',
    )
    .replace(/^( +)url:.*\n(?:\1.*\n)*/m, (lines, indent) =>
      access ? `${indent}${access}\n` : lines,
    );
}

/** Agents also store files. */
export const buildAgentConfig = ({
  administrators,
  ...options
}: {
  kubeconfig: string;
  approvers?: string;
  administrators: string[];
}): string =>
  `${buildBaseConfig(options)}  administrators: [${administrators
    .map(one => (one === '*' ? "'*'" : one))
    .join(', ')}]\n${AGENT_FILES}`;
