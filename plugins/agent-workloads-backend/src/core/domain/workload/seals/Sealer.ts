/** The object that a seal belongs to. The seal is not valid for any other object. */
export interface SealScope {
  clusterUid: string;
  namespace: string;
  workloadUid: string;
}

/** The kind of a sealed record. A seal is not valid for another kind. */
export type SealKind =
  | 'requester'
  | 'schedule-requester'
  | 'scheduled-by'
  | 'attempt'
  | 'workflow-name'
  | 'run-kind'
  | 'suspension'
  | 'cron-suspension'
  | 'lineage'
  | 'gate'
  | 'decision'
  | 'run-request'
  | 'stop-request'
  | 'emergency-stops'
  | 'escalation'
  | 'extension'
  | 'revision'
  | 'resolution'
  | 'approved-outputs'
  | 'nothing-found'
  | 'draw'
  | 'reviews'
  | 'node-message'
  | 'secret-values';

/** Seals records with an HMAC over their content and scope. The config sets the key. */
export interface Sealer {
  /** Returns the HMAC-SHA-256, in hex, of kind, scope and content as canonical JSON (RFC 8785). */
  seal(kind: SealKind, scope: SealScope, content: unknown): string;
  /** Checks a seal in constant time. Also accepts the seal of a retired key. */
  verify(
    kind: SealKind,
    scope: SealScope,
    content: unknown,
    mac: string | undefined,
  ): boolean;
  /** Finds who made a seal: this sealer, or that of a retired key. Undefined if the seal is invalid. */
  findSealer(
    kind: SealKind,
    scope: SealScope,
    content: unknown,
    mac: string | undefined,
  ): Sealer | undefined;
}
