import Button from '@material-ui/core/Button';
import type { PipelinePolicy } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';
import { Section } from '../shared/components/Section';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { useListStyles } from './useListStyles';

/** Who changed a policy and when. */
export const PolicyChanges = (props: {
  policy: Pick<PipelinePolicy, 'changes' | 'revision'>;
  /** Undefined if the user can't change the policy. */
  onLoad?(text: string): void;
}) => {
  const { policy: saved, onLoad } = props;
  const { changes, revision: current } = saved;
  const t = useText();
  const classes = useListStyles();
  return (
    <Section title={t('policy.changes.title')}>
      {current && current !== changes[0]?.revision && (
        <p className={classes.quiet}>
          {t('policy.changes.elsewhere', { revision: current })}
        </p>
      )}
      {changes.length === 0 && t('policy.changes.none')}
      <ul className={classes.list}>
        {changes.map(({ at, author, revision, policy }) => (
          <li key={at + revision} className={classes.item}>
            <EntityLink entityRef={author} />{' '}
            {t(policy ? 'policy.changes.changed' : 'policy.changes.removed')}{' '}
            <Moment at={at} />
            <div className={classes.quiet}>
              {revision && t('policy.changes.revision', { revision })}{' '}
              {policy && onLoad && (
                <Button
                  size="small"
                  color="primary"
                  onClick={() => onLoad(policy)}
                >
                  {t('policy.changes.load')}
                </Button>
              )}
            </div>
          </li>
        ))}
      </ul>
    </Section>
  );
};
