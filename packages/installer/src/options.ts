import { parseArgs } from 'node:util';
import { getErrorMessage } from './text';

export const USAGE = `Usage: agent-workloads-installer FOLDER [options]
       agent-workloads-installer --print PATH

Adds Agent Workloads to the Backstage in FOLDER. It shows what it will change, and asks first.
Run it again to check an installation. A newer installer upgrades the packages and the cluster's manifests.

To connect a namespace with Argo workflows (run it again to add to the connection, or for another namespace):
  --connect NAMESPACE  shows its runs, read-only. Uses kubectl, and installs the CRDs and roles if they are missing
  --owner GROUP        the catalog group that owns its runs. It reads their logs, controls them, and hears when they fail
  --approvers GROUP    who approves at its gates. This lets Backstage create and change its Workflows
  --template NAME[:PARAMETER,...]
                       a WorkflowTemplate that users can launch, with the parameters that they may set. Repeatable
                       'NAME:*' allows all parameters
  --launchers GROUP,...
                       who may launch these templates. '{owner}' is the owner, and '*' every user
                       Default: the owner and the administrators
  --start-gate         makes every launch of these templates wait for the approvers before it starts
  --retry              lets users retry a run from its failed step

Other options:
  --administrators GROUP,...
                       adds groups or users who control every namespace, and manage environments. '*' is every user
                       Needed with a provisioner, and for a new installation without --connect
  --approvers GROUP,...
                       without --connect, the default approvers of agents and approval requests. Also adds their settings
                       Default for a new installation: group:default/approvers
  --service-account NAMESPACE/NAME
                       makes the account of Backstage's pod the backend's identity, so production needs no token
  --context NAME       kubectl's context. Default: the current one. With --connect, a new cluster is added under this name
  --kubeconfig FILE    the backend's credentials for your cluster
                       Default: its service account's token with --connect, and otherwise \${AGENT_WORKLOADS_KUBECONFIG}
  --modules NAME,...   adds optional modules: catalog, scaffolder, search
                       Default: none with --connect, and otherwise those whose plugins a new installation has
  --config-only        leaves the packages alone, so FOLDER needn't be a Backstage's source
  --example            for a first try in a checkout: example people, templates, and the cluster of \`npm run dev-cluster\`
  --remove             undoes the installation in the cluster and in FOLDER. Teams keep their Workflows and environments
  --print PATH         prints a manifest that a guide names, such as install/connected-retry.yaml, for kubectl apply -f -
  --yes                doesn't ask`;

const OPTIONS = {
  example: { type: 'boolean' },
  kubeconfig: { type: 'string' },
  approvers: { type: 'string' },
  connect: { type: 'string' },
  owner: { type: 'string' },
  template: { type: 'string', multiple: true },
  launchers: { type: 'string' },
  administrators: { type: 'string' },
  'start-gate': { type: 'boolean' },
  retry: { type: 'boolean' },
  context: { type: 'string' },
  'service-account': { type: 'string' },
  modules: { type: 'string' },
  'config-only': { type: 'boolean' },
  remove: { type: 'boolean' },
  print: { type: 'string' },
  yes: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

type Parsed = ReturnType<
  typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>
>;
export type Options = Parsed['values'];

export function parseOptions(args: string[]): Parsed {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    const [problem] = getErrorMessage(error).split(/\.\s/);
    throw new Error(`${problem}. --help lists the options.`);
  }
}

/** Refuses every option that has no effect beside `main`. */
export function assertOnly(
  options: Options,
  main: keyof Options,
  allowed: Array<keyof Options>,
): void {
  const known = new Set<string>([main, ...allowed]);
  const stray = Object.keys(options).find(name => !known.has(name));
  if (stray) throw new Error(`--${main} can't be used with --${stray}.`);
}
