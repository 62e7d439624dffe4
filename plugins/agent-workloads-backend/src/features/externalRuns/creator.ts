import type { Workflow } from '../../core/domain/argo/types';
import { CREATOR_LABELS } from '../../core/domain/run/creatorLabels';

type Creator = Partial<Record<'subject' | 'email' | 'username', string>>;

/** Decodes the labels as far as Argo's encoding allows. */
export function readCreator({ metadata: { labels = {} } }: Workflow): Creator {
  return {
    subject: labels[CREATOR_LABELS.subject] || undefined,
    email: labels[CREATOR_LABELS.email]?.replace('.at.', '@') || undefined,
    username: labels[CREATOR_LABELS.username] || undefined,
  };
}
