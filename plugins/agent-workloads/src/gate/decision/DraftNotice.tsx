import { useState } from 'react';
import Button from '@material-ui/core/Button';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { dropDraft, dropEarlierDrafts, findDraft } from './keptDrafts';

/** Says that the page still has the user's draft, or that a new attempt made it useless. */
export const DraftNotice = ({ name }: { name: string }) => {
  const t = useText();
  const timeFormat = useTimeFormat();
  // What the user does now needs no notice, and must not move the form.
  const [draft, setDraft] = useState(() => findDraft(name));
  if (!draft) return null;
  const { at, isEarlier } = draft;
  const close = () => {
    // The user may have begun a new draft since.
    if (isEarlier) dropEarlierDrafts(name);
    else dropDraft(name);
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
