import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { useState } from 'react';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { RowCheckbox } from '../shared/components/RowCheckbox';
import { useText } from '../shared/hooks/useText';
import { useDismiss } from './useSchedules';

/** A missing time, or a failed run of a template. */
export type MissingItem = {
  /** The time, or the name of the run. */
  id: string;
  title: string;
  detail: string;
  run?: string;
};

/** Asks which missing times or failed runs are no longer needed. None is selected at first, because it can't be undone. */
export function DismissDialog(props: {
  job: JobView;
  items: readonly MissingItem[];
  onClose(): void;
}) {
  const { job, items, onClose } = props;
  const t = useText();
  const dismiss = useDismiss(job);
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const allIds = items.map(({ id }) => id);
  // A run can repair a selected item while the dialog is open.
  const chosenIds = allIds.filter(id => chosen.has(id));
  const renderChoice = (label: string, ids: string[], key?: string) => (
    <FormControlLabel
      key={key}
      label={label}
      style={{
        display: 'flex',
        gap: 4,
        marginLeft: -4,
        overflowWrap: 'anywhere',
      }}
      control={
        <RowCheckbox
          label={label}
          ids={ids}
          chosen={chosen}
          onChoose={setChosen}
        />
      }
    />
  );
  return (
    <ConfirmDialog
      title={t('schedule.missing.dismiss.title', { name: job.name })}
      action={t('schedule.missing.dismiss.action')}
      disabled={chosenIds.length === 0}
      onConfirm={async () => {
        await dismiss(
          job.kind === 'Template' ? { runs: chosenIds } : { times: chosenIds },
        );
        onClose();
      }}
      onClose={onClose}
    >
      {t('schedule.missing.dismiss.effect')}
      {items.length > 1 &&
        renderChoice(t('schedule.missing.dismiss.all'), allIds)}
      <div>
        {items.map(({ id, title, detail }) =>
          renderChoice(`${title} (${detail})`, [id], id),
        )}
      </div>
    </ConfirmDialog>
  );
}
