import Button from '@material-ui/core/Button';
import type {
  PipelinePolicy,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** Who changed a policy and when. */
export const PolicyChanges = (props: {
  policy: Pick<PipelinePolicy, 'changes' | 'revision'>;
  /** Undefined if the user can't change the policy. */
  onLoad?(version: Partial<PolicyDraft>): void;
}) => {
  const { policy: saved, onLoad } = props;
  const { changes, revision: current } = saved;
  const t = useText();
  return (
    <Section title={t('policy.changes.title')}>
      {current && current !== changes[0]?.revision && (
        <Muted as="p">
          {t('policy.changes.elsewhere', { revision: current })}
        </Muted>
      )}
      {changes.length === 0 && t('policy.changes.none')}
      <DividedList>
        {changes.map(({ at, author, revision, policy, tests }) => (
          <li key={at + revision}>
            <EntityLink entityRef={author} />{' '}
            {t(policy ? 'policy.changes.changed' : 'policy.changes.removed')}{' '}
            <RelativeTime at={at} />
            <Muted as="div">
              {revision && t('policy.changes.revision', { revision })}{' '}
              {policy && onLoad && (
                <Button
                  size="small"
                  color="primary"
                  onClick={() =>
                    onLoad({
                      text: policy,
                      ...(tests !== undefined && { tests }),
                    })
                  }
                >
                  {t('policy.changes.load')}
                </Button>
              )}
            </Muted>
          </li>
        ))}
      </DividedList>
    </Section>
  );
};
