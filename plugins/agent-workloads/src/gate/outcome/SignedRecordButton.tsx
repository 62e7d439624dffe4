import Button from '@material-ui/core/Button';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../../shared/hooks/useText';
import { useSignedRecord } from './useSignedRecord';

/** Downloads the record of a decided gate for auditors. Nothing if there is none. */
export const SignedRecordButton = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const t = useText();
  const record = useSignedRecord(props.workload, props.gate);
  return record.exists ? (
    <Button
      size="small"
      color="primary"
      variant="outlined"
      disabled={record.isBusy}
      onClick={record.download}
    >
      {t('gate.decisions.signedRecord')}
    </Button>
  ) : null;
};
