/** `Error` is Argo's phase for a failure that the step's program didn't cause. */
export function hasFailed({ phase }: { phase?: string }): boolean {
  return phase === 'Failed' || phase === 'Error';
}
