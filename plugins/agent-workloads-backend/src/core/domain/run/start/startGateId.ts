export const START_GATE_NAME = 'start';

/** The ID of one of Argo's nodes has no underscore. Each retry of a Workflow has a start gate of its own. */
export function getStartGateId(attempt: number): string {
  return `${START_GATE_NAME}_${attempt}`;
}

export function isStartGate(nodeId: string): boolean {
  return nodeId.startsWith(`${START_GATE_NAME}_`);
}
