import type { ArgoTemplate } from '../argo/types';
import type { PipelineProblem } from './problem';

/** A gate, and what Argo does with it because of the templates around it. */
export interface GateInPipeline {
  template: ArgoTemplate;
  /** Display name of the task. */
  task: string;
  /** Field of the pipeline that is the template or refers to it. */
  at: string;
  retried: boolean;
  memoized: boolean;
  /** True if all templates wait for a lock. */
  locked: boolean;
  looped: boolean;
}

/** Finds reasons why a gate would not ask its approvers exactly once. */
export function findGateProblems({
  template,
  task,
  at,
  retried,
  memoized,
  locked,
  looped,
}: GateInPipeline): PipelineProblem[] {
  const rules: Array<[boolean, string, string, string]> = [
    [
      template.suspend?.duration !== undefined,
      'GateHasDuration',
      'gate-duration',
      'has a suspend.duration, so Argo approves it after that time. Remove suspend.duration',
    ],
    [
      retried,
      'GateRetried',
      'gate-retried',
      'has a retryStrategy that retries failures, so Argo opens it again after a rejection. Remove retryStrategy from the gate, the templates around it, spec and spec.templateDefaults',
    ],
    [
      memoized,
      'GateMemoized',
      'gate-memoized',
      'is in a template with memoize, so Argo can skip it. Remove memoize from the gate and the templates around it',
    ],
    [
      locked || template.synchronization !== undefined,
      'GateLocked',
      'gate-locked',
      'waits for a lock, and this time would count as time to decide. Move synchronization to a group around the gate',
    ],
    [
      looped,
      'GateInLoop',
      'gate-in-loop',
      'is in a loop, so the number of gates is unknown. Move it out of the loop',
    ],
    [
      template.outputs?.parameters !== undefined,
      'GateHasOutputs',
      'gate-outputs',
      'has outputs, but nobody sets them. Remove the outputs. The steps after the gate read in/approved.json',
    ],
  ];
  return rules.flatMap(([isViolated, code, rule, message]) =>
    isViolated
      ? [{ code, rule, path: at, message: `Gate ${task} ${message}` }]
      : [],
  );
}
