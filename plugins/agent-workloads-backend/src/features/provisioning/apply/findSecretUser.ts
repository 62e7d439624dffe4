import { parse } from 'yaml';
import { isRecord } from '../../../core/domain/isRecord';
import { findSecretReferences } from '../../../core/domain/pipeline/lint/secrets';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import { listUnfinishedWorkflows } from './unfinishedWorkflows';

/** The names in every `imagePullSecrets`, and all Secrets in a `podSpecPatch`, which is text. */
function listOtherReferences(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    if (key === 'imagePullSecrets' && Array.isArray(inner))
      return inner.filter(isRecord).map(({ name }) => name);
    if (key !== 'podSpecPatch' || typeof inner !== 'string')
      return listOtherReferences(inner);
    try {
      return listReferences(parse(inner, { logLevel: 'error' }));
    } catch {
      // A patch with Argo's tags becomes YAML only at run time, so each of its words may be a name.
      return inner.split(/[^-.a-z0-9]+/);
    }
  });
}

function listReferences(value: unknown): unknown[] {
  return [
    ...findSecretReferences(value, '').map(({ name }) => name),
    ...listOtherReferences(value),
  ];
}

/** Names an unfinished Workflow or a pipeline that refers to a Secret. */
export async function findSecretUser(
  objects: ClusterObjects,
  { namespace = '', name }: { namespace?: string; name: string },
): Promise<string | undefined> {
  const workflows = await listUnfinishedWorkflows(objects, namespace);
  // The status has the pipeline as it was when the run started.
  const workflow = workflows.find(({ spec, status }) =>
    listReferences({ spec, status }).includes(name),
  );
  if (workflow) return `the unfinished Workflow ${workflow.metadata.name}`;
  const templates = await objects.list(KINDS.templates, { namespace });
  const template = templates.find(({ spec }) =>
    listReferences(spec).includes(name),
  );
  return template && `the pipeline ${template.metadata.name}`;
}
