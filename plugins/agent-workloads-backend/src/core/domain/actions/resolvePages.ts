import * as scaffolder from '@backstage/plugin-scaffolder-common/alpha';
import type { Schema } from './formFields';

type Resolve = (
  values: Schema,
  steps: Array<{ schema: Schema; when: unknown }>,
) => { visible: boolean[]; values: Schema };

/**
 * The pages whose `when` holds, and the values without those of the other pages. The installed scaffolder decides,
 * because it runs the task: before Backstage 1.57, it ignores `when`.
 */
export function resolvePages(
  pages: readonly Schema[],
  given: Schema,
): { pages: readonly Schema[]; values: Schema } {
  const resolve: Resolve | undefined = Reflect.get(
    scaffolder,
    'resolveParameterSteps',
  );
  if (!resolve) return { pages, values: given };
  const { visible, values } = resolve(
    given,
    pages.map(schema => ({ schema, when: schema.when })),
  );
  return { pages: pages.filter((_, at) => visible[at]), values };
}
