export interface Config {
  /**
   * The settings of the Agent Workloads backend plugin and its scaffolder module. If a value is
   * invalid or out of range, the backend plugin logs an error and stays disabled, while the rest of
   * Backstage starts.
   */
  agentWorkloads?: {
    /**
     * The settings for approval requests from scripts, agents and software templates, and for the
     * Backstage actions that run after an approval.
     */
    approvals?: {
      /**
       * The cluster in which approval requests are created, unless a request names another. Must
       * match a name in `agentWorkloads.clusters`. If unset, a request that names no cluster is
       * refused.
       */
      cluster?: string;
      /**
       * The namespace in which approval requests are created, unless a request names another. It
       * must be an environment that has the approval pipeline. If unset, a request that names no
       * namespace is refused.
       */
      namespace?: string;
      /**
       * The name of the pipeline (an Argo WorkflowTemplate) that handles approval requests, unless
       * a request names another. Default: `approvals`.
       */
      pipeline?: string;
    };
    /**
     * What software templates may create in the clusters that have a `provisioner`, and which
     * Secrets and services new environments can use.
     */
    provisioning?: {
      /**
       * Existing services, such as an S3 store or a model gateway, that the environment template
       * offers so that teams don't need their own. Add one entry per cluster. Default: none.
       */
      sharedServices?: Array<{
        /**
         * The cluster whose environments can use these services. Must match a name in
         * `agentWorkloads.clusters`.
         */
        cluster: string;
        /**
         * Whether the environment form also offers to install services inside the new environment.
         * This only affects the form, not what the API accepts. Default: `true`.
         */
        offerInstall?: boolean;
        /**
         * The GitOps repository in which the software templates open pull requests for this
         * cluster. The forms then don't ask for one, and **Update all** opens pull requests for the
         * environments that a GitOps tool manages. Default: the forms ask.
         */
        repository?: {
          /**
           * The repository's web address, such as `https://gitlab.example.com/platform/gitops`. Its
           * host must be a GitHub or GitLab host in `integrations`.
           */
          url: string;
          /**
           * The branch that pull requests go into. Default: the repository's default branch.
           */
          branch?: string;
          /**
           * The folder that holds a folder for each environment, named after its namespace. Give
           * each cluster its own. Default: `environments/<cluster>`.
           */
          folder?: string;
        };
        /**
         * Preset values for the environment template, such as the services' URLs, the steps' image
         * and quotas. `templates/pipeline-environment/README.md` lists them. Don't put credentials
         * here: `secrets.<service>: config:<name>` refers to an entry of
         * `agentWorkloads.provisioning.secrets`.
         */
        values?: { [value: string]: unknown };
      }>;
    };
  };
}
