import { z } from 'zod';
import type { Diff } from '../git/diffIndex';
import { formatPaths } from '../git/paths';
import { StepError } from '../StepError';

const grantSchema = z.enum(['granted', 'missing', 'unknown']);
const permissionsSchema = z.object({
  pullRequests: grantSchema,
  /** Only GitHub has a permission for CI files. */
  workflows: grantSchema,
});

/** What the credentials may do besides pushing, which a dry run shows. */
export type Permissions = z.infer<typeof permissionsSchema>;

/** The part of server.json that says whether the change will get through. */
export const accessSchema = z.object({
  permissions: permissionsSchema.optional(),
  signatureWarning: z.string().optional(),
});

export type Access = z.infer<typeof accessSchema>;

export const toGrant = (isGranted: boolean): z.infer<typeof grantSchema> =>
  isGranted ? 'granted' : 'missing';

const DELETED_MODE = '000000';

export function assertMayOpenPullRequests(permissions?: Permissions): void {
  if (permissions?.pullRequests !== 'missing') return;
  throw new StepError(
    `The environment's credentials can't open pull requests. Ask its owner to give the GitHub App write access to "Pull requests", or the GitLab token the api scope. Then repeat the run.`,
  );
}

/** Returns the warnings for the gate. Throws if the server would refuse to take these files. */
export function checkAccess(
  { permissions, signatureWarning }: Access,
  files: Diff['files'],
): string[] {
  const written = files
    .flatMap(([, { path, mode }]) => (mode === DELETED_MODE ? [] : path))
    .filter(path => /^\.github\/workflows\/[^/]+\.ya?ml$/.test(path));
  if (permissions?.workflows === 'missing' && written.length > 0) {
    const paths = formatPaths(written);
    throw new StepError(
      `The environment's credentials can't change GitHub Actions workflows, and the diff changes ${paths}. Ask its owner to give the App write access to "Workflows", or the token the workflow scope. Then repeat the run.`,
    );
  }
  // GitHub doesn't document whether deletions and other files in that folder need the permission.
  const mayNeedWorkflows = files
    .flat()
    .some(({ path }) => path.startsWith('.github/workflows/'));
  const unchecked: string[] = [];
  if (permissions && permissions.workflows !== 'granted' && mayNeedWorkflows)
    unchecked.push('change these files in .github/workflows');
  if (permissions?.pullRequests === 'unknown')
    unchecked.push('open pull requests');
  const operations = unchecked.join(' and ');
  return [
    operations &&
      `Couldn't check whether the environment's credentials may ${operations}. If they may not, the run fails after the approval.`,
    signatureWarning,
  ].flatMap(warning => warning || []);
}
