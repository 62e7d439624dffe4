import { makeStyles } from '@material-ui/core/styles';
import { BulletList } from '../../shared/components/BulletList';
import { Muted } from '../../shared/components/Muted';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { ContextPart } from './ContextPart';
import type { SuspendDetails } from './plainGate';

const INITIAL_COUNT = 5;
const PAGE_SIZE = 100;

type Next = NonNullable<SuspendDetails['next']>;

const useStyles = makeStyles(theme => ({
  columns: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(220px, 1fr))',
    gap: theme.spacing(2),
  },
}));

/** The steps that run after each decision. */
export const NextSteps = (props: { next: Next; hasQuestions: boolean }) => {
  const { afterApprove, afterReject, handlers, rejectStopsRun, isIncomplete } =
    props.next;
  const t = useText();
  const classes = useStyles();
  return (
    <>
      <div className={classes.columns}>
        <ContextPart
          title={t(
            props.hasQuestions ? 'gate.next.submit' : 'gate.next.approve',
          )}
        >
          <StepNames steps={afterApprove} />
          {isIncomplete && <Muted as="div">{t('gate.next.incomplete')}</Muted>}
          {!isIncomplete && afterApprove.length === 0 && t('gate.next.none')}
        </ContextPart>
        <ContextPart title={t('gate.next.reject')}>
          <StepNames steps={afterReject} />
          <div>
            {t(rejectStopsRun ? 'gate.next.stops' : 'gate.next.failsStep')}
          </div>
        </ContextPart>
      </div>
      {handlers.length > 0 && (
        <Muted as="div">
          {t('gate.next.handlers', {
            count: handlers.length,
            names: handlers.join(', '),
          })}
        </Muted>
      )}
    </>
  );
};

function StepNames({ steps }: { steps: Next['afterApprove'] }) {
  const t = useText();
  const { shown, moreButton } = useShowMore(steps, PAGE_SIZE, INITIAL_COUNT);
  return (
    <>
      <BulletList
        items={shown.map(({ name, when }) => (
          <>
            <bdi>{name}</bdi>{' '}
            {when && (
              <Muted>
                {t('gate.next.when')} <code>{when}</code>
              </Muted>
            )}
          </>
        ))}
      />
      {moreButton}
    </>
  );
}
