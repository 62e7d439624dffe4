import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { findRiskyParameters } from '../../core/domain/pipeline/connected/findRiskyParameters';
import {
  findTemplateEntries,
  listMatchingEntries,
  type TemplateEntry,
} from '../../core/domain/pipeline/connected/listedTemplates';
import { checkConnectedTemplate } from '../../core/domain/pipeline/connected/preflightConnected';
import {
  listSettableUndeclared,
  listTemplateParameters,
} from '../../core/domain/pipeline/connected/templateParameters';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  listConnectedTemplates,
} from '../../core/kube/templates';
import { skippedCheck } from '../provisioning';
import { formatSubjectFlag } from './checkRbac';

const CONFIG_KEY = 'agentWorkloads.connectedNamespaces';
const ROLE = 'agent-workloads-portal-cluster-templates';
const WARNING = { healthy: true, warning: true };

interface Context {
  store: ClusterStore;
  connection: Connection;
  /** The backend's Kubernetes user. */
  user: string;
}

/** Checks each entry of a connection's `templates` against the templates that it applies to. */
export async function checkListedTemplates(
  context: Context,
): Promise<SetupLine[]> {
  const { store, connection } = context;
  if (connection.templates.length === 0) return [];
  // A template that the backend can't read must not be reported as missing.
  requireNamespace(store, connection.namespace, 'read');
  const unreadable = describeUnreadableTemplates(store, connection.namespace);
  const byEntry = new Map<TemplateEntry, WorkflowTemplate[]>(
    connection.templates
      .filter(({ clusterScope }) => !(clusterScope && unreadable))
      .map(entry => [entry, []]),
  );
  const lines = unreadable ? [explainUnreadable(context)] : [];
  const names = new Set<string>();
  const restricting = new Set<TemplateEntry>();
  for (const template of listConnectedTemplates(store, connection)) {
    const { name } = template.metadata;
    const ref = { name, kind: template.kind };
    for (const entry of findTemplateEntries(connection, ref))
      byEntry.get(entry)?.push(template);
    for (const entry of listMatchingEntries(connection, ref))
      if (entry.launchers) restricting.add(entry);
    if (names.has(name))
      lines.push({
        ...WARNING,
        what: `A WorkflowTemplate and a ClusterWorkflowTemplate are both named ${name}`,
        reason: `They share one pipeline page, emergency stops and the settings of their gates. List only one of them in ${CONFIG_KEY}`,
      });
    names.add(name);
  }
  return [
    ...lines,
    ...[...byEntry].flatMap(([entry, templates]) =>
      // A pattern's launchers also apply to the templates that other entries list. An entry for many namespaces may
      // be meant for the others.
      templates.length === 0 && (restricting.has(entry) || connection.pattern)
        ? []
        : checkEntry(context, entry, templates),
    ),
  ];
}

function explainUnreadable({ store, user }: Context): SetupLine {
  const what = 'ClusterWorkflowTemplates';
  const problem = store.connectedClusterTemplates?.problem;
  if (!problem) return skippedCheck("The cluster hasn't listed them yet", what);
  return {
    what,
    healthy: false,
    reason: `Nobody can launch them, because the backend can't read them: ${problem}. It needs the read-only ClusterRole ${ROLE}, which this release's manifests include`,
    cure: [
      `kubectl create clusterrolebinding ${ROLE} --clusterrole=${ROLE} ${formatSubjectFlag(
        user,
      )}`,
    ],
  };
}

function checkEntry(
  context: Context,
  entry: TemplateEntry,
  templates: WorkflowTemplate[],
): SetupLine[] {
  const isPattern = entry.name.includes('*');
  // A pattern may be meant for templates that don't exist yet, or match some that nobody launches.
  const report = (name: string, reason: string): SetupLine => ({
    ...(isPattern ? WARNING : { healthy: false }),
    what: `Template ${name}`,
    reason,
  });
  if (templates.length === 0)
    return [report(entry.name, explainNoMatch(entry))];
  const unknown = new Set(entry.parameters.filter(name => name !== '*'));
  const { store, connection } = context;
  const lookup = createTemplateLookup(store, connection.namespace);
  const problems: SetupLine[] = [];
  const risks: SetupLine[] = [];
  for (const template of templates) {
    const { name } = template.metadata;
    try {
      for (const parameter of [
        ...listTemplateParameters(template),
        ...listSettableUndeclared(connection, template, lookup),
      ])
        unknown.delete(parameter.name);
      for (const { message } of checkConnectedTemplate(connection, template))
        problems.push(report(name, message));
      risks.push(...checkRisks(context, template));
    } catch (error) {
      // Argo's minimal CRDs accept fields of any type. The template may have any of the parameters.
      unknown.clear();
      problems.push(skippedCheck(getErrorMessage(error), `Template ${name}`));
    }
  }
  const lacks = isPattern ? 'No matching template has the' : 'It has no';
  for (const name of unknown)
    problems.push(
      report(
        entry.name,
        `${lacks} parameter ${name}. Correct the name in ${CONFIG_KEY}`,
      ),
    );
  return [...problems, ...risks];
}

function explainNoMatch({ name, clusterScope }: TemplateEntry): string {
  const kind = clusterScope ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate';
  const hint = clusterScope
    ? ''
    : '. For a ClusterWorkflowTemplate, add clusterScope: true';
  return name.includes('*')
    ? `This pattern applies to no ${kind}. It skips those that have no entrypoint, are listed by name, or match an earlier pattern. Check it in ${CONFIG_KEY}${hint}`
    : `There is no such ${kind}. Apply it, or correct its name in ${CONFIG_KEY}${hint}`;
}

function checkRisks(
  { store, connection }: Context,
  template: WorkflowTemplate,
): SetupLine[] {
  const lookup = createTemplateLookup(store, connection.namespace);
  const risks = findRiskyParameters(connection, template, lookup)
    .map(
      risk =>
        `${risk.name} reaches ${new Intl.ListFormat('en').format(
          risk.reaches,
        )}`,
    )
    .join('; ');
  if (!risks) return [];
  return [
    {
      ...WARNING,
      what: `Launchers of ${template.metadata.name} can change what it runs`,
      reason: `${risks}. Steps run with the template's service account. List a parameter in ${CONFIG_KEY} only if you trust every launcher with that`,
    },
  ];
}
