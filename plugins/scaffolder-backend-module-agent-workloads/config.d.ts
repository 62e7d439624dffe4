export interface Config {
  agentWorkloads?: {
    /** Where the template action `agent-workload:approval` asks people. A template can name another place. */
    approvals?: {
      /** Name of the cluster in `agentWorkloads.clusters`. */
      cluster?: string;
      /** An environment. */
      namespace?: string;
      /** Its pipeline for approvals. Default: `approvals`. */
      pipeline?: string;
    };
    provisioning?: {
      /** Services that templates can offer to new environments of a cluster. People then need not bring their own. */
      sharedServices?: Array<{
        /** Name of the cluster in `agentWorkloads.clusters`. */
        cluster: string;
        /** Whether the form offers to install services in an environment. The API accepts them either way. Default: true. */
        offerInstall?: boolean;
        /**
         * Values of the environment's skeleton (templates/pipeline-environment/README.md): addresses, the image of the
         * steps, quotas. No secrets: `secrets.<service>: config:<name>` refers to
         * `agentWorkloads.provisioning.secrets`.
         */
        values: { [value: string]: unknown };
      }>;
    };
  };
}
