import type { Connection } from './connected/Connection';
import type { WorkflowTemplate } from '../argo/types';
import { listSettableParameters } from './connected/templateParameters';
import { listUserParameters } from './preflightParameters';

/** The parameters that users can set, in an environment or a connected namespace. */
export function listSettableNames(
  template: WorkflowTemplate,
  connection: Connection | undefined,
): string[] {
  return connection
    ? listSettableParameters(connection, template).map(({ name }) => name)
    : listUserParameters(template);
}
