import type { Connection } from './connected/Connection';
import type { WorkflowTemplate } from '../argo/types';
import { listSettableDeclared } from './connected/templateParameters';
import { listUserParameters } from './preflightParameters';

/** The declared parameters that users can set, in an environment or a connected namespace. */
export function listSettableNames(
  template: WorkflowTemplate,
  connection: Connection | undefined,
): string[] {
  return connection
    ? listSettableDeclared(connection, template).map(({ name }) => name)
    : listUserParameters(template);
}
