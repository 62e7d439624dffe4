import { Link } from '@backstage/core-components';
import { taskPath } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { DividedList } from '../../shared/components/DividedList';
import { Muted } from '../../shared/components/Muted';
import { Section } from '../../shared/components/Section';
import { useLinks } from '../../shared/hooks/useLinks';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import type { Update, UpdateState } from './planUpdates';

const PAGE_SIZE = 20;

/** The updates in one state. Links open in a new tab, because leaving the page would stop the rest and lose the result. */
export function UpdateList({
  state,
  updates,
}: {
  /** `outdated` while the forms are being read. */
  state: UpdateState | 'outdated';
  updates: ReadonlyArray<Omit<Update, 'state'>>;
}) {
  const t = useText();
  const links = useLinks();
  const format = useTimeFormat();
  const { shown, moreButton } = useShowMore(updates, PAGE_SIZE);
  if (updates.length === 0) return null;
  return (
    <Section
      title={t('updates.heading', {
        state: t(`updates.states.${state}`),
        number: String(updates.length),
      })}
    >
      <DividedList>
        {shown.map(update => {
          const {
            key,
            cluster,
            namespace,
            title,
            pipeline,
            reason,
            notes = [],
            taskId,
            pullRequestUrl,
          } = update;
          const name = pipeline ? `${title} › ${pipeline}` : title;
          return (
            <li key={key}>
              <ButtonRow gap={16}>
                <div style={{ flex: '1 1 200px' }}>
                  <strong>{name}</strong>{' '}
                  <Muted>
                    {t('launch.pipeline.where', { cluster, namespace })}
                  </Muted>
                </div>
                {reason && state !== 'proposed' && (
                  <Link
                    to={links.change(update)}
                    target="_blank"
                    aria-label={`${t('updates.change')}: ${name}`}
                  >
                    {t('updates.change')}
                  </Link>
                )}
                {pullRequestUrl && (
                  <Link
                    to={pullRequestUrl}
                    aria-label={`${t('updates.pullRequest')}: ${name}`}
                  >
                    {t('updates.pullRequest')}
                  </Link>
                )}
                {taskId && (
                  <Link
                    to={taskPath(taskId)}
                    target="_blank"
                    aria-label={`${t('updates.log')}: ${name}`}
                  >
                    {t('updates.log')}
                  </Link>
                )}
              </ButtonRow>
              {reason && <div style={{ whiteSpace: 'pre-line' }}>{reason}</div>}
              {update.retryAt && (
                <div>
                  {t('updates.rateLimit', {
                    time: format.moment(update.retryAt, Date.now()),
                  })}
                </div>
              )}
              {notes.map(note => (
                <div key={note}>{note}</div>
              ))}
              {state === 'ready' && update.form?.pullRequest && (
                <Muted as="div">{t('updates.asPullRequest')}</Muted>
              )}
            </li>
          );
        })}
      </DividedList>
      {moreButton}
    </Section>
  );
}
