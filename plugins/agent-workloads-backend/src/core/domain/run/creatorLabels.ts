import type { Workflow } from '../argo/types';

const CREATOR = 'workflows.argoproj.io/creator';
const ACTION = 'workflows.argoproj.io/action';
const MAX_LABEL_LENGTH = 63;

/** Argo Server sets these labels from the claims of whoever submits a Workflow. */
export const CREATOR_LABELS = {
  subject: CREATOR,
  email: `${CREATOR}-email`,
  username: `${CREATOR}-preferred-username`,
};

export interface Creator {
  /** The entity ref of a user, or the subject of a service. */
  ref: string;
  email?: string;
}

export function buildCreatorLabels({
  ref,
  email = '',
}: Creator): Record<string, string> {
  const labels = {
    [CREATOR_LABELS.subject]: encode(ref),
    [CREATOR_LABELS.email]: encode(email.replace('@', '.at.')),
    [CREATOR_LABELS.username]: encode(ref.replace(/^user:[^/]+\//, '')),
  };
  return Object.fromEntries(
    Object.entries(labels).filter(([, value]) => value),
  );
}

/** Names a user as Argo Server does: as the creator of a new Workflow, or as who retried one. */
export function withUserLabels(
  workflow: Workflow,
  user: Creator,
  isRetry: boolean,
): Workflow {
  const rename = (label: string) => (isRetry ? toActorLabel(label) : label);
  const replaced = [ACTION, ...Object.values(CREATOR_LABELS).map(rename)];
  const labels = Object.fromEntries([
    ...Object.entries(workflow.metadata.labels ?? {}).filter(
      ([label]) => !replaced.includes(label),
    ),
    ...Object.entries(buildCreatorLabels(user)).map(([label, value]) => [
      rename(label),
      value,
    ]),
    ...(isRetry ? [[ACTION, 'Retry']] : []),
  ]);
  return { ...workflow, metadata: { ...workflow.metadata, labels } };
}

function toActorLabel(creatorLabel: string): string {
  return creatorLabel.replace('/creator', '/actor');
}

/** Anybody who creates a Workflow can set these labels, so they may only take a permission away. */
export function listCreatorValues({
  metadata,
}: Pick<Workflow, 'metadata'>): string[] {
  return Object.values(CREATOR_LABELS).flatMap(
    label => metadata.labels?.[label] || [],
  );
}

/** Since 3.7.7, Argo Server names whoever acted on a Workflow last. Empty unless that was a retry. */
export function readRetrierLabels({ metadata }: Workflow): string[] {
  const { labels = {} } = metadata;
  if (labels[ACTION] !== 'Retry') return [];
  return Object.values(CREATOR_LABELS).flatMap(
    label => labels[toActorLabel(label)] || [],
  );
}

/** The encoding loses characters, so this encodes the user instead of decoding the labels. */
export function isNamedByLabels(
  values: readonly string[],
  user: Creator,
): boolean {
  // Many identity providers use the email address as the subject or username.
  const spellings = [
    ...Object.values(buildCreatorLabels(user)),
    encode(user.email ?? ''),
  ].map(value => value.toLowerCase());
  return values.some(value => spellings.includes(value.toLowerCase()));
}

/** Gives the same label value as Argo Server, which keeps the end of a long claim. */
function encode(claim: string): string {
  return claim
    .replace(/[^\w.-]/gu, '-')
    .slice(-MAX_LABEL_LENGTH)
    .replace(/^[-_.]+|[-_.]+$/g, '');
}
