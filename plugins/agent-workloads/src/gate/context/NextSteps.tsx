import { makeStyles } from '@material-ui/core/styles';
import { BulletList } from '../../shared/components/BulletList';
import { Muted } from '../../shared/components/Muted';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { ContextPart } from './ContextPart';
import type { SuspendDetails } from './plainGate';
import { StepValues } from './StepValues';

const INITIAL_COUNT = 10;
const PAGE_SIZE = 100;

type Next = NonNullable<SuspendDetails['next']>;

const useStyles = makeStyles(theme => ({
  columns: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(2),
    '& > *': { flex: '1 1 200px', minWidth: 0 },
    // Only an approval lists values.
    '& > :first-child': { flex: '3 1 320px' },
  },
}));

/** The steps that run after each decision. */
export const NextSteps = (props: {
  next: Next;
  hasQuestions: boolean;
  beforeStart?: boolean;
}) => {
  const { afterApprove, exitAfterApprove, handlers, isIncomplete } = props.next;
  const t = useText();
  const classes = useStyles();
  const isLast =
    afterApprove.length + (exitAfterApprove ?? handlers).length === 0;
  return (
    <div className={classes.columns}>
      <ContextPart
        title={t(props.hasQuestions ? 'gate.next.submit' : 'gate.next.approve')}
      >
        <StepNames steps={afterApprove} />
        {isLast && !isIncomplete && t('gate.next.none')}
        <Ending next={props.next} steps={exitAfterApprove} />
      </ContextPart>
      <ContextPart title={t('gate.next.reject')}>
        <AfterReject next={props.next} beforeStart={props.beforeStart} />
      </ContextPart>
    </div>
  );
};

/** Everything that a rejection starts or skips. */
export function AfterReject({
  next,
  beforeStart,
}: {
  next: Next;
  beforeStart?: boolean;
}) {
  const { afterReject, rejectStopsRun, stopReason, skippedRollback } = next;
  const t = useText();
  if (beforeStart) return <div>{t('gate.start.reject')}</div>;
  return (
    <>
      <StepNames steps={afterReject} />
      <div>
        {t(rejectStopsRun ? 'gate.next.stops' : 'gate.next.failsStep')}{' '}
        {skippedRollback && (
          <strong>
            {t('gate.next.skipped', { names: skippedRollback.join(', ') })}
          </strong>
        )}
      </div>
      {stopReason && <Muted as="div">{stopReason}</Muted>}
      <Ending next={next} steps={next.exitAfterReject} />
    </>
  );
}

/** The steps of exit handlers. Users who may not read the run's values get only the handlers' names. */
function Ending({ next, steps }: { next: Next; steps?: Next['afterApprove'] }) {
  const t = useText();
  const { handlers, isIncomplete } = next;
  return (
    <>
      {!steps && handlers.length > 0 && (
        <div>
          {t('gate.next.handlers', {
            count: handlers.length,
            names: handlers.join(', '),
          })}
        </div>
      )}
      {[...new Set(steps?.map(({ handler = '' }) => handler))].map(name => (
        <div key={name}>
          {t('gate.next.handlerSteps', { name })}
          <StepNames
            steps={steps?.filter(({ handler }) => handler === name) ?? []}
          />
        </div>
      ))}
      {isIncomplete && <Muted as="div">{t('gate.next.incomplete')}</Muted>}
    </>
  );
}

function StepNames({ steps }: { steps: Next['afterApprove'] }) {
  const t = useText();
  const { shown, moreButton } = useShowMore(steps, PAGE_SIZE, INITIAL_COUNT);
  return (
    <>
      <BulletList
        items={shown.map(step => (
          <>
            <bdi>{step.name}</bdi>{' '}
            {step.depends && (
              <Muted>
                {t('gate.next.depends')} <code>{step.depends}</code>{' '}
              </Muted>
            )}
            {step.when && (
              <Muted>
                {t('gate.next.when')} <code>{step.when}</code>
              </Muted>
            )}
            {step.isSuspend && <Muted> {t('gate.next.isSuspend')}</Muted>}
            {step.startsWithSuspend && (
              <Muted> {t('gate.next.startsWithSuspend')}</Muted>
            )}
            {step.mayBeStopped && <Muted> {t('gate.next.mayBeStopped')}</Muted>}
            <StepValues step={step} />
          </>
        ))}
      />
      {moreButton}
    </>
  );
}
