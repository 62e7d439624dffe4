import {
  ANNOTATIONS,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../argo/types';

/** The least strict approval terms. A workload can only make them stricter. A missing field sets no floor. */
export interface ApprovalFloor {
  mode?: GateTerms['mode'];
  approvers?: string[];
  requiredApprovals?: number;
  /** Groups from which an approval is required. */
  mustInclude?: string[];
  /** In app-config, `true` allows self-approval if the workload asks for it. A pipeline can only forbid it. */
  allowSelfApproval?: boolean;
  onTimeout?: GateTerms['onTimeout'];
  /** Who else can decide after the first deadline. */
  escalateTo?: string[];
  /** Smallest allowed threshold, as a decimal string. */
  threshold?: string;
  opaPolicy?: GateTerms['opaPolicy'];
}

const ENTITY_REF_PATTERN =
  /^(user|group):[a-zA-Z0-9][-a-zA-Z0-9_.]*\/[a-zA-Z0-9][-a-zA-Z0-9_.]*$/;
const oneOf =
  (...choices: string[]) =>
  (value: unknown) =>
    typeof value === 'string' && choices.includes(value)
      ? undefined
      : `must be one of ${choices.join(', ')}`;

function refListValidator(max: number, kind: RegExp) {
  return (value: unknown) =>
    Array.isArray(value) &&
    value.length <= max &&
    value.every(
      ref =>
        typeof ref === 'string' &&
        ENTITY_REF_PATTERN.test(ref) &&
        kind.test(ref),
    )
      ? undefined
      : `must be a list of at most ${max} entity refs such as group:default/risk`;
}

const FLOOR_VALIDATORS: Record<
  keyof ApprovalFloor,
  (value: unknown) => string | undefined
> = {
  mode: oneOf('Policy', 'PolicyThenManual', 'Manual'),
  approvers: refListValidator(16, ENTITY_REF_PATTERN),
  mustInclude: refListValidator(2, /^group:/),
  requiredApprovals: value =>
    Number.isInteger(value) && Number(value) >= 1 && Number(value) <= 10
      ? undefined
      : 'must be an integer from 1 to 10',
  allowSelfApproval: value =>
    typeof value === 'boolean' ? undefined : 'must be true or false',
  onTimeout: oneOf('Reject', 'Escalate', 'Hold'),
  escalateTo: refListValidator(16, ENTITY_REF_PATTERN),
  threshold: value =>
    typeof value === 'string' && /^(0\.[0-9]{2}|1\.00)$/.test(value)
      ? undefined
      : 'must be a string from "0.00" to "1.00"',
  opaPolicy: oneOf('strict', 'permissive'),
};

const isFloorKey = (key: string): key is keyof ApprovalFloor =>
  Object.hasOwn(FLOOR_VALIDATORS, key);

export interface FloorProblem {
  /** Key in the floor. Empty if the whole floor is wrong. */
  key: string;
  message: string;
}

/** Checks a floor from the config or an annotation. Reports unknown keys, because a misspelt key would set no floor. */
export function checkFloor(value: unknown): FloorProblem[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return [{ key: '', message: 'must be an object' }];
  return Object.entries(value).flatMap(([key, entry]) => {
    const message = isFloorKey(key)
      ? FLOOR_VALIDATORS[key](entry)
      : `is not a known key. Use one of ${Object.keys(FLOOR_VALIDATORS).join(
          ', ',
        )}`;
    return message === undefined ? [] : [{ key, message }];
  });
}

/** Approval terms for launches that set none. */
export type ApprovalDefaults = Omit<ApprovalFloor, 'allowSelfApproval'>;

/** The floor and the defaults in a pipeline's annotations. */
export interface PipelineApproval {
  floor: ApprovalFloor;
  defaults: ApprovalDefaults;
  /** Annotations that are not readable. They block every launch. */
  unreadable: Array<{ what: 'floor' | 'defaults'; message: string }>;
}

export function readPipelineApproval(
  template: Pick<WorkflowTemplate, 'metadata'> | undefined,
): PipelineApproval {
  const annotations = template?.metadata.annotations ?? {};
  const floor = parseFloorAnnotation(
    annotations[ANNOTATIONS.approvalFloor],
    checkFloor,
  );
  const defaults = parseFloorAnnotation(
    annotations[ANNOTATIONS.approvalDefaults],
    checkDefaults,
  );
  return {
    floor: floor.value,
    defaults: defaults.value,
    unreadable: [
      ...floor.problems.map(message => ({ what: 'floor', message }) as const),
      ...defaults.problems.map(
        message => ({ what: 'defaults', message }) as const,
      ),
    ],
  };
}

function checkDefaults(value: unknown): FloorProblem[] {
  const problems = checkFloor(value);
  return problems.length === 0 &&
    Object.hasOwn(Object(value), 'allowSelfApproval')
    ? [{ key: 'allowSelfApproval', message: 'is allowed only in a floor' }]
    : problems;
}

function parseFloorAnnotation(
  text: string | undefined,
  check: (value: unknown) => FloorProblem[],
): { value: ApprovalFloor; problems: string[] } {
  if (text === undefined) return { value: {}, problems: [] };
  let value: ApprovalFloor;
  try {
    value = JSON.parse(text);
  } catch {
    return { value: {}, problems: ['it is not JSON'] };
  }
  const problems = check(value).map(
    ({ key, message }) => `${key || 'it'} ${message}`,
  );
  return problems.length === 0
    ? { value, problems }
    : { value: {}, problems: [problems.join('; ')] };
}
