import { PROVISIONER, SYSTEM_NAMESPACE } from './cluster/identity';
import type { Options } from './options';
import type { Subject } from './cluster/Kubectl';

/** Who Backstage's guest provider signs in, unless its config names another user. */
export const GUEST = 'user:development/guest';

interface Template {
  name: string;
  parameters?: string[] | '*';
}

export interface Request {
  namespace: string;
  owner?: string;
  approvers?: string[];
  templates: Template[];
  /** Of each of these templates. */
  launchers?: string[];
  /** Whether every launch of these templates waits for approval. */
  startGate: boolean;
  retry: boolean;
  context?: string;
  kubeconfig?: string;
  account?: Subject;
}

/** As in a catalog file's `owner`, a plain name is a group. */
function toEntityRef(flag: string, text: string): string {
  const [, kind = 'group', namespace = 'default', name] =
    /^(?:(user|group):)?(?:([\w.-]+)\/)?([\w.-]+)$/i.exec(text.trim()) ?? [];
  if (name) return `${kind}:${namespace}/${name}`.toLowerCase();
  throw new Error(
    `${flag} must be a group or user of the catalog, such as group:default/platform. It is "${text}".`,
  );
}

const toEntityRefs = (
  flag: string,
  text: string,
  keywords: string[],
): string[] => [
  ...new Set(
    text
      .split(',')
      .map(one => one.trim())
      .map(one => (keywords.includes(one) ? one : toEntityRef(flag, one))),
  ),
];

export const parseApprovers = (text?: string): string[] | undefined =>
  text?.split(',').map(ref => toEntityRef('--approvers', ref));

export function parseAdministrators(text: string): string[] {
  const refs = toEntityRefs('--administrators', text, ['*']);
  if (refs.includes(GUEST))
    throw new Error(
      `--administrators also applies in production, so it can't have ${GUEST}. The installer adds the guest to app-config.local.yaml by itself.`,
    );
  return refs;
}

function toTemplate(text: string): Template {
  const [, name, list] =
    /^([a-z0-9.*-]+)(?::(\*|[\w-]+(?:,[\w-]+)*))?$/.exec(text) ?? [];
  if (!name)
    throw new Error(
      `--template must be a WorkflowTemplate's name, optionally with the parameters that users may set, such as sales-report:env,month. It is "${text}".`,
    );
  if (!list) return { name };
  return { name, parameters: list === '*' ? list : list.split(',') };
}

export function parseAccount({
  'service-account': text,
  kubeconfig,
  example,
}: Options): Subject | undefined {
  if (text === undefined) return undefined;
  if (kubeconfig || example)
    throw new Error(
      `--service-account can't be used with --${
        example ? 'example' : 'kubeconfig'
      }, which has other credentials.`,
    );
  const [, namespace, name] =
    /^([a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?)\/([a-z0-9](?:[-.a-z0-9]{0,251}[a-z0-9])?)$/.exec(
      text,
    ) ?? [];
  if (!name)
    throw new Error(
      `--service-account must be the namespace and name of the account of Backstage's pod, such as backstage/backstage. It is "${text}".`,
    );
  if (namespace === SYSTEM_NAMESPACE && name === PROVISIONER)
    throw new Error(
      "--service-account can't be the provisioner, which must not be able to resolve gates.",
    );
  return { kind: 'ServiceAccount', name, namespace };
}

/** Reads the flags for a connection. Undefined without `--connect`. */
export function parseRequest(flags: Options): Request | undefined {
  const { connect: namespace, owner, approvers, context, kubeconfig } = flags;
  if (flags.example && context !== undefined)
    throw new Error(
      "--example has its own cluster, so it can't be used with --context.",
    );
  if (namespace === undefined) {
    const stray = [
      'owner',
      'template',
      'launchers',
      'start-gate',
      'retry',
    ].find(name => name in flags);
    if (stray) throw new Error(`--${stray} needs --connect NAMESPACE.`);
    return undefined;
  }
  if (flags.example)
    throw new Error(
      "--example has its own cluster, so it can't be used with --connect.",
    );
  if (!/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace))
    throw new Error(
      `--connect must be the name of one namespace. It is "${namespace}". For a pattern, see docs/how-to/connect-a-namespace.md#connect-many-namespaces.`,
    );
  const forTemplates = ['launchers', 'start-gate'].find(name => name in flags);
  if (forTemplates && !flags.template)
    throw new Error(
      `--${forTemplates} applies to the templates of the same command. Add --template NAME for each.`,
    );
  return {
    namespace,
    owner: owner === undefined ? owner : toEntityRef('--owner', owner),
    approvers: parseApprovers(approvers),
    templates: (flags.template ?? []).map(toTemplate),
    launchers:
      flags.launchers === undefined
        ? undefined
        : toEntityRefs('--launchers', flags.launchers, ['*', '{owner}']),
    startGate: flags['start-gate'] ?? false,
    retry: flags.retry ?? false,
    context,
    kubeconfig,
    account: parseAccount(flags),
  };
}
