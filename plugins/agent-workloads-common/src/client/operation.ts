import type { paths } from '../api/openapi.generated';

/** A path of openapi.yaml. */
export type Path = keyof paths;
export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

type Operation<P extends Path, M extends Method> = NonNullable<paths[P][M]>;
type Json<T> = T extends { content: { 'application/json': infer Body } }
  ? Body
  : never;

/** What an operation takes. */
export type Input<P extends Path, M extends Method> = Pick<
  Operation<P, M>['parameters'],
  'path' | 'query'
> & { body?: Json<Operation<P, M>['requestBody']> };

/** What an operation answers when it succeeds. */
export type Output<P extends Path, M extends Method> = Json<
  Operation<P, M>['responses'][keyof Operation<P, M>['responses'] & (200 | 201)]
>;

/** Fills in the path and adds the query, with the uid of a workload. Repeats the name for each value of an array and leaves out empty values. */
export function pathOf(
  template: Path,
  input: { path?: object; query?: object },
): string {
  const values = new Map(Object.entries(input.path ?? {}));
  const path = template.replace(/\{(\w+)\}/g, (_, name) =>
    encodeURIComponent(String(values.get(name))),
  );
  const uid = template.startsWith('/workloads/') ? values.get('uid') : '';
  const query = Object.entries({ uid, ...input.query }).flatMap(
    ([name, value]) =>
      [value]
        .flat()
        .filter(each => each !== undefined && each !== '')
        .map((each): [string, string] => [name, String(each)]),
  );
  return query.length > 0 ? `${path}?${new URLSearchParams(query)}` : path;
}
