import { useState } from 'react';
import Button from '@material-ui/core/Button';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { deleteDraft, deleteEarlierDrafts, findDraft } from './draftStorage';

/** Tells the user that their draft was restored, or that a new attempt made it obsolete. */
export const DraftNotice = ({ name }: { name: string }) => {
  const t = useText();
  const timeFormat = useTimeFormat();
  // Read only on mount, so that editing doesn't bring up the notice and shift
  // the form.
  const [draft, setDraft] = useState(() => findDraft(name));
  if (!draft) return null;
  const { at, isEarlier } = draft;
  const close = () => {
    // The user may have begun a new draft since.
    if (isEarlier) deleteEarlierDrafts(name);
    else deleteDraft(name);
    setDraft(undefined);
  };
  return (
    <Notice
      severity="info"
      action={
        <Button size="small" color="inherit" onClick={close}>
          {' '}
          {t(isEarlier ? 'gate.draft.close' : 'gate.draft.discard')}{' '}
        </Button>
      }
    >
      {t(isEarlier ? 'gate.draft.gone' : 'gate.draft.kept', {
        time: timeFormat.moment(at, Date.now()),
      })}
    </Notice>
  );
};
