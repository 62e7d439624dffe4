import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { StepError } from './StepError';

export type Environment = Readonly<Record<string, string | undefined>>;

export function getVariable(environment: Environment, name: string): string {
  const value = environment[name];
  if (!value) throw new StepError(`Set ${name} in the step's template.`);
  return value;
}

/** A path below `$AGENT_DIR`, such as `in/request.json`. */
export const agentPath = (environment: Environment, path: string): string =>
  join(getVariable(environment, 'AGENT_DIR'), path);

/** A path below `$WORK_DIR`, where the files of earlier steps are. */
export const workPath = (environment: Environment, path: string): string =>
  join(getVariable(environment, 'WORK_DIR'), path);

/** A new folder below `$WORK_DIR`, so that a retry finds nothing of the last try. */
export function createFolder(environment: Environment, name: string): string {
  mkdirSync(workPath(environment, '.'), { recursive: true });
  return mkdtempSync(workPath(environment, `${name}-`));
}

/** The run's page shows the latest of these lines. */
export function reportProgress(progress: string): void {
  console.log(JSON.stringify({ progress }));
}
