import type { ApprovalRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { isRecord } from '../../core/domain/isRecord';

const MAX_METADATA_BYTES = 4 * 1024;
/** The resource allows only these control characters in the objective of a workload. */
const CONTROL_CHARACTER = /[^\P{Cc}\t\n\r\u0080-\u009f]/u;

/** Checks what the API's schema can't express. Models and CI variables fill unused fields with empty values, so those count as left out. */
export function normalizeRequest(request: ApprovalRequest): ApprovalRequest {
  const { title, metadata, actions } = request;
  const [control] = CONTROL_CHARACTER.exec(title) ?? [];
  if (control !== undefined) {
    const code = control.charCodeAt(0).toString(16).toUpperCase();
    throw new InputError(
      `title has the control character U+${code.padStart(
        4,
        '0',
      )}. Remove it, e.g. by turning off the colors of the tool that wrote the text`,
    );
  }
  const bytes = Buffer.byteLength(JSON.stringify(metadata ?? {}));
  if (bytes > MAX_METADATA_BYTES)
    throw new InputError(
      `metadata has ${bytes} bytes of JSON, and the limit is ${MAX_METADATA_BYTES}. Send an id, and keep the data yourself`,
    );
  return {
    ...request,
    actions: actions.map(normalizeAction),
    cluster: request.cluster || undefined,
    namespace: request.namespace || undefined,
    pipeline: request.pipeline || undefined,
    webhook: request.webhook || undefined,
    approvers: withoutBlanks(request.approvers),
    mustInclude: withoutBlanks(request.mustInclude),
  };
}

function normalizeAction(
  action: Record<string, unknown>,
): Record<string, unknown> {
  const { kind, use, parameters } = action;
  if (kind === '') return normalizeAction({ ...action, kind: undefined });
  if (use === '') return { ...action, use: undefined };
  if (!use || !isRecord(parameters)) return action;
  // In other parameters, null and an empty text are values.
  const { secrets, ...rest } = parameters;
  return secrets === null || secrets === ''
    ? { ...action, parameters: rest }
    : action;
}

function withoutBlanks(refs?: string[] | null): string[] | undefined {
  const named = refs?.filter(ref => ref.trim() !== '');
  return named?.length ? named : undefined;
}
