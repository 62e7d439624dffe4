import {
  IN_CLUSTER_URL,
  findPrefix,
  findServer,
  resolveUrl,
} from '../config/clusterEntries';
import {
  checkToken,
  findTokenProblem,
  readCredentials,
} from '../cluster/credentials';
import { Kubectl } from '../cluster/Kubectl';
import {
  BINDINGS,
  assertConnectable,
  findWriteBinding,
  planBindings,
} from '../cluster/planCluster';
import {
  assertEditable,
  listFilesWith,
  planConfig,
  readSectionWith,
} from '../config/planConfig';
import {
  applyInstallation,
  describeInstallation,
  describeObject,
  hasChanges,
  planInstallation,
} from '../cluster/planInstallation';
import { planPodAccount, usesPodAccount } from '../config/planPodAccount';
import { describeUnsetVariables, generateMissingKeys } from '../app/secrets';
import type { AppFolder } from '../app/AppFolder';
import type { Request } from '../parseRequest';
import { assertTemplatesExist } from '../cluster/assertTemplatesExist';
import type { Plan } from './Plan';

/** Reads the cluster, and edits the config in `app`. Whatever can be foreseen fails here, before anything changes. */
export function planConnection(app: AppFolder, request: Request): Plan {
  const { namespace, account } = request;
  assertEditable(app);
  const known = app.readVariables();
  const keys = generateMissingKeys(
    section => listFilesWith(app, section).length > 0,
    known,
  );
  const kubectl = new Kubectl(request.context);
  const { context, server } = kubectl;
  const { cluster, isNew, isReadOnly, notes } = planConfig(
    app,
    request,
    kubectl,
  );
  const pod = account && planPodAccount(app, kubectl, cluster.name, account);
  const prefix = findPrefix(cluster);
  const url = findServer(cluster, app);
  if (url && url !== resolveUrl(server, {})) {
    const difference = `This Backstage uses the cluster ${url}, but the context ${context} is for ${server}.`;
    if (prefix || cluster.inCluster)
      throw new Error(
        `${difference} Name a context with --context, which also adds a new cluster. If the cluster has moved, remove the variable ${
          prefix ? `${prefix}_URL` : IN_CLUSTER_URL
        } first.`,
      );
    notes.push(`${difference} Check that they are the same.`);
  }
  if (!url && !isNew)
    notes.push(
      `Check that this is the cluster ${cluster.name} of your config, whose address this machine doesn't know.`,
    );
  assertConnectable(kubectl, namespace);
  assertTemplatesExist(kubectl, request);

  const files: Array<keyof typeof BINDINGS> = [
    isReadOnly ? 'connected-read-only.yaml' : 'connected-namespace.yaml',
  ];
  if (request.retry) files.push('connected-retry.yaml');
  const installation = planInstallation(kubectl, account);
  const bindings = planBindings(kubectl, installation, namespace, files);
  const { subjects } = installation;
  const isInstalled = !installation.isNew;
  const usesPod = usesPodAccount(app, cluster.name);
  // A new installation has a new service account, for which an earlier token doesn't work.
  const lacksToken =
    prefix !== undefined &&
    !account &&
    !(isInstalled && (usesPod || (url && known[`${prefix}_TOKEN`])));
  const problem =
    lacksToken && isInstalled && findTokenProblem(kubectl, subjects);
  if (problem) throw new Error(problem);
  const saved = lacksToken || usesPod ? undefined : prefix;
  const token = checkToken(kubectl, saved, known, subjects);
  const needsToken = prefix !== undefined && (lacksToken || token.renews);

  notes.push(...(pod?.notes ?? []), ...token.notes);
  if (!isInstalled && usesPod && !account)
    notes.push(
      "The config uses the pod's own account. Unless that is the shipped one, name it with --service-account NAMESPACE/NAME.",
    );
  if (!isInstalled && !isNew)
    notes.push(
      'Afterwards, run the installer without --connect to check your other namespaces.',
    );
  if (needsToken && kubectl.otherSettings.length > 0)
    notes.push(
      `The backend won't use the context's ${kubectl.otherSettings.join(
        ' and ',
      )}. If it can't reach the cluster without, answer no, and pass it a kubeconfig with --kubeconfig FILE.`,
    );
  if (request.kubeconfig && !isNew)
    notes.push(`The cluster ${cluster.name} keeps its configured credentials.`);
  if (isInstalled && (isNew || keys.AGENT_WORKLOADS_INTEGRITY_KEY))
    notes.push(
      'If another Backstage already uses this cluster, connect the namespace there, or give this one its own agentWorkloads.instance.',
    );
  const writer = isReadOnly && findWriteBinding(kubectl, namespace);
  if (writer)
    notes.push(
      `The existing ${writer.kind} ${writer.metadata.name} still lets the backend write Workflows there, until you remove that binding.`,
    );
  notes.push(
    ...describeUnsetVariables(
      [
        needsToken || usesPod || cluster,
        readSectionWith(app, 'integrity').integrity,
      ],
      { ...known, ...keys },
    ),
  );

  const variables = { ...pod?.variables, ...keys };
  return {
    lines: [
      `Cluster: ${server} (context ${context})`,
      ...describeInstallation(installation),
      ...(bindings.length > 0 ? ['Apply:'] : []),
      ...bindings.map(one => `  ${describeObject(one)}`),
      `\nIn ${namespace}, the connection lets the backend ${files
        .map(file => BINDINGS[file])
        .join('. It also lets the backend ')}.`,
      ...notes,
    ],
    changesCluster: hasChanges(installation) || bindings.length > 0,
    leavesWork: Boolean(installation.refusal) || token.notes.length > 0,
    secretNames: [
      ...(needsToken ? ["the cluster's URL, CA and token"] : []),
      ...Object.keys(variables),
    ],
    apply() {
      applyInstallation(kubectl, installation);
      kubectl.apply(bindings, []);
      return {
        ...(needsToken && readCredentials(kubectl, prefix)),
        ...variables,
      };
    },
  };
}
