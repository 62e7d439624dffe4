import { useMemo, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Decide } from './useDecide';
import { Failure } from '../../shared/components/Failure';
import { useMe, usePeople } from '../../shared/hooks/usePeople';
import { approversFilter } from '../../shared/format/people';
import { PeoplePicker } from '../../shared/components/PeoplePicker';
import { focusIn } from '../proposal/QuestionFields';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  root: {
    marginTop: theme.spacing(2),
    paddingTop: theme.spacing(1),
    borderTop: `1px solid ${theme.palette.divider}`,
  },
  buttons: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    columnGap: theme.spacing(1),
    // Aligns the text of the first button with the text above.
    marginLeft: -5,
  },
  alone: {
    color: theme.palette.text.secondary,
    fontSize: '0.8125rem',
  },
  picker: { marginTop: theme.spacing(1) },
}));

// React calls it only when the element appears or goes, because it is always the same function.
const focusOnMount = (element: HTMLElement | null) =>
  focusIn(element ?? undefined);

/** Lets approvers say who should decide, and withdraw their approval. Others can decide all the same. */
export const ShareDecision = (props: {
  workload: Pick<WorkloadDetail, 'requester'>;
  gate: GateView;
  share: Decide<'claim' | 'release' | 'withdraw'>;
}) => {
  const { workload, gate, share } = props;
  const { viewer, terms, given } = gate;
  // After their approval, nobody waits for this person.
  const claimedBy = given.includes(gate.claimedBy ?? '')
    ? undefined
    : gate.claimedBy;
  const t = useText();
  const classes = useStyles();
  const me = useMe();
  const [isAsking, setAsking] = useState(false);
  const approvers = useMemo(
    () => approversFilter(terms.approvers ?? []),
    [terms.approvers],
  );
  const unable = [
    ...(me ? [me] : []),
    ...given,
    ...(workload.requester && !terms.allowSelfApproval
      ? [workload.requester]
      : []),
  ];
  const { data: found } = usePeople(
    approvers,
    viewer.mayDecide ? '' : undefined,
  );
  const isAlone = found?.every(ref => unable.includes(ref)) ?? false;
  if (!claimedBy && !viewer.mayDecide && !viewer.mayWithdraw) {
    return null;
  }
  const isMine = claimedBy !== undefined && claimedBy === me;
  const send = (input: Parameters<typeof share.mutate>[0]) => {
    setAsking(false);
    share.mutate(input);
  };
  const quiet = {
    size: 'small',
    color: 'primary',
    disabled: share.isPending,
  } as const;
  return (
    <div className={classes.root}>
      <Typography variant="body2" role="status">
        {isMine && t(isAlone ? 'gate.share.onlyMine' : 'gate.share.mine')}
        {claimedBy && !isMine && (
          <RefText text={t('gate.share.claimed', { person: claimedBy })} />
        )}
      </Typography>
      {share.error && <Failure error={share.error} />}
      <div className={classes.buttons}>
        {viewer.mayWithdraw && (
          <Button {...quiet} onClick={() => send({ decision: 'withdraw' })}>
            {t('gate.share.withdraw')}
          </Button>
        )}
        {viewer.mayDecide && (
          <>
            <Button
              {...quiet}
              onClick={() => send({ decision: isMine ? 'release' : 'claim' })}
            >
              {t(isMine ? 'gate.share.release' : 'gate.share.claim')}
            </Button>
            {isAlone ? (
              <span className={classes.alone}>{t('gate.share.nobody')}</span>
            ) : (
              <Button
                {...quiet}
                aria-expanded={isAsking}
                onClick={() => setAsking(!isAsking)}
              >
                {t('gate.share.ask')}
              </Button>
            )}
          </>
        )}
      </div>
      {isAsking && (
        <div className={classes.picker} ref={focusOnMount}>
          <PeoplePicker
            openOnFocus
            label={t('gate.share.person')}
            value={[]}
            filter={approvers}
            without={unable}
            onChange={([assignee]) => send({ decision: 'claim', assignee })}
          />
        </div>
      )}
    </div>
  );
};
