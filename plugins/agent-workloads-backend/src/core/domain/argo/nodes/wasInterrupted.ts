import type { ArgoNode } from '../types';

/** True if Argo ended the step because the run was stopped. The message stays even if the step then exits with 0. */
export function wasInterrupted({
  message,
}: Pick<ArgoNode, 'message'>): boolean {
  return message?.startsWith('workflow shutdown with strategy') ?? false;
}
