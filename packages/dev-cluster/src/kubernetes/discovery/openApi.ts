import { apiVersionOf, ServedKind } from '../registry/KindRegistry';

const ROOT = '/openapi/v3';

const rootOf = ({ resource }: ServedKind) =>
  `${resource.group ? 'apis' : 'api'}/${apiVersionOf(resource)}`;

function patchOf({ resource: { group, version, kind } }: ServedKind) {
  return {
    parameters: [{ name: 'fieldValidation', in: 'query' }],
    responses: {},
    'x-kubernetes-group-version-kind': { group, version, kind },
  };
}

/** `kubectl explain` finds a kind's schema by its group, version and kind. */
function listSchemas({
  resource,
  schema,
}: ServedKind): Array<[string, object]> {
  if (!schema) return [];
  const { group, version, kind } = resource;
  const identity = {
    'x-kubernetes-group-version-kind': [{ group, version, kind }],
  };
  return [[kind, { ...schema.schema, ...identity }]];
}

/**
 * The documents below /openapi/v3; undefined for other paths. Before a write, kubectl looks for `fieldValidation`
 * there. If it is missing, kubectl refuses to write without `--validate=false`.
 */
export function openApiDocument(
  pathname: string,
  kinds: readonly ServedKind[],
): unknown {
  if (pathname === ROOT) {
    const links = kinds
      .map(rootOf)
      .map(root => [root, { serverRelativeURL: `${ROOT}/${root}` }]);
    return { paths: Object.fromEntries(links) };
  }
  const own = kinds.filter(kind => pathname === `${ROOT}/${rootOf(kind)}`);
  if (own.length === 0) return undefined;
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'embedded' },
    paths: Object.fromEntries(
      own.map(kind => [
        `/${rootOf(kind)}/${kind.resource.plural}/{name}`,
        { patch: patchOf(kind) },
      ]),
    ),
    components: { schemas: Object.fromEntries(own.flatMap(listSchemas)) },
  };
}
