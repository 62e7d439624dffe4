import type { AttemptView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isListedTemplate } from '../../domain/pipeline/connected/listedTemplates';
import { copyConnectedRun } from '../../domain/workload/launch/copyConnectedRun';
import { getConnection } from '../../kube/namespaces/getConnection';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  findWorkloadTemplate,
} from '../../kube/templates';
import type { Clusters } from '../../kube/Clusters';
import type { TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';

/** What a launch can take over from a run in a connected namespace. `mask` is undefined if the caller may not see the values. */
export function showRunCopy(
  clusters: Clusters,
  { resource: { cluster, namespace }, submission, values }: AttemptSnapshot,
  mask: TextMask | undefined,
): Pick<AttemptView, 'copy' | 'copyProblem'> {
  const store = clusters.get(cluster);
  const connection = store && getConnection(store, namespace);
  if (connection?.readOnly)
    return { copyProblem: `The namespace ${namespace} is connected read-only` };
  if (submission?.usesTemplate === false)
    return {
      copyProblem:
        'This Workflow defines its own steps, and Backstage launches only templates',
    };
  if (!store || !connection)
    return { copyProblem: `The namespace ${namespace} isn't connected` };
  const { spec, parameters: recorded } = values();
  const chosen = Object.entries(spec.orchestration.parameters ?? {}).map(
    ([name, value]) => ({ name, value }),
  );
  // Before its start, and in old rows, only the values that somebody chose are known.
  const parameters = recorded ?? (chosen.length > 0 ? chosen : undefined);
  const ref = spec.orchestration.workflowTemplateRef;
  if (!isListedTemplate(connection, ref))
    return {
      copyProblem: `The template ${ref.name} isn't offered for launch. An administrator can list it in agentWorkloads.connectedNamespaces`,
    };
  const unreadable = `The backend can't read the template ${ref.name}`;
  const template = findWorkloadTemplate(store, {
    spec: { objective: '', orchestration: { workflowTemplateRef: ref } },
    metadata: { namespace },
  });
  if (!template)
    return {
      copyProblem:
        describeUnreadableTemplates(store, namespace, ref) ??
        (store.resolve(namespace, ['templates']).isListed
          ? `The template ${ref.name} doesn't exist`
          : `${unreadable} right now`),
    };
  const lookup = createTemplateLookup(store, namespace);
  try {
    const target = { connection, template, lookup };
    return { copy: copyConnectedRun({ parameters, submission }, target, mask) };
  } catch {
    // Argo's minimal CRDs accept fields of any type, and the run's page must still open.
    return { copyProblem: `${unreadable}. Check it with argo lint` };
  }
}
