import type { Schema } from '../core/kube/ApiServerFetch';
import { CRD_SCHEMAS } from '../core/kube/manifests/schemas.generated';

export const SCHEMA_PATH = '/openapi/v3/apis/agent-workloads.io/v1alpha1';

/** The OpenAPI document of a cluster with the current CRDs, after `edit` has changed their JSON. */
export function aServedSchema(edit = (json: string) => json) {
  const crds: Record<string, Schema> = JSON.parse(
    edit(JSON.stringify(CRD_SCHEMAS)),
  );
  const schemas = Object.entries(crds).map(
    ([kind, schema]): [string, Schema] => [
      kind,
      { ...schema, 'x-kubernetes-group-version-kind': [{ kind }] },
    ],
  );
  return { components: { schemas: Object.fromEntries(schemas) } };
}

/** As in 0.8.0. */
export const withoutDoubt = (json: string) => json.replace('"doubt":{},', '');
