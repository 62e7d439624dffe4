import { useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import type {
  AskedApproval,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RuleDialog } from '../../policies/RuleDialog';
import { Notice } from '../../shared/components/Notice';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { getPipelineRef } from '../../shared/getPipelineRef';
import { useFocusOnMount } from '../decision/useFocusOnMount';
import type { GateOffer } from './useRuleOffer';

const choices = { suggested: true };

type Props = { workload: WorkloadDetail };
type Saved = { request?: AskedApproval };

/** The rule that the backend suggests after an approval, the form for any rule, and where a saved one went. */
export const OfferedRule = (props: Props & GateOffer) => {
  const { workload, offer, error, isLate, action, form } = props;
  const t = useText();
  const [saved, setSaved] = useState<Saved>();
  return (
    <>
      {error && <div>{t('gate.offer.failed', { why: error.message })}</div>}
      {isLate && <div>{t('gate.offer.late')}</div>}
      {saved && !action && <SavedRule workload={workload} {...saved} />}
      {offer && !saved && (
        <>
          <div role="status">
            {t(`gate.offer.${offer.rejected ? 'ask' : 'askAll'}`, {
              kind: offer.kind,
              approved: offer.approved,
              rejected: offer.rejected,
            })}
          </div>
          <Button
            variant="outlined"
            color="primary"
            onClick={() => form.open({ actionId: offer.actionId, choices })}
          >
            {t('gate.offer.review')}
          </Button>
        </>
      )}
      {action && (
        <RuleDialog
          pipeline={getPipelineRef(workload)}
          action={action}
          onSaved={result => {
            setSaved(result);
            form.open(undefined);
          }}
          onClose={() => form.open(undefined)}
        />
      )}
    </>
  );
};

/** Takes the focus, because the button that had it is gone. */
function SavedRule({ workload, request }: Props & Saved) {
  const t = useText();
  const links = useLinks();
  const policyLink = links.pipeline(getPipelineRef(workload));
  return (
    <Notice ref={useFocusOnMount()} tabIndex={-1} severity="success">
      {t(request ? 'gate.offer.requested' : 'gate.offer.taken')}{' '}
      <Link
        underline="always"
        color="inherit"
        to={request ? links.workload(request.workload, 'gate') : policyLink}
      >
        {t(request ? 'gate.offer.openRequest' : 'gate.offer.openPolicy')}
      </Link>
    </Notice>
  );
}
