import * as scaffolder from '@backstage/plugin-scaffolder-common/alpha';
import type { Schema } from './formFields';

/** The export that Backstage 1.57 added. */
type Scaffolder = {
  [name: string]: unknown;
  resolveParameterSteps?(
    values: Schema,
    steps: ReadonlyArray<{ schema: Schema; when?: unknown }>,
  ): { visible: boolean[]; values: Schema };
};

/**
 * The pages whose `when` holds, and the values without those of the other pages. The installed scaffolder decides,
 * because it runs the task: before Backstage 1.57, it ignores `when`.
 */
export function resolvePages(
  pages: readonly Schema[],
  given: Schema,
): { pages: readonly Schema[]; values: Schema } {
  const { resolveParameterSteps: resolve }: Scaffolder = scaffolder;
  if (!resolve) return { pages, values: given };
  const { visible, values } = resolve(
    given,
    pages.map(schema => ({ schema, when: schema.when })),
  );
  return { pages: pages.filter((_, at) => visible[at]), values };
}
