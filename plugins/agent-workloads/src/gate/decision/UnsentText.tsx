import { useMemo, useSyncExternalStore } from 'react';
import Button from '@material-ui/core/Button';
import Typography from '@material-ui/core/Typography';
import type {
  AgentQuestion,
  DecisionView,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import {
  setStoredItem,
  getStoredItem,
  subscribeToStorage,
} from '../../shared/browserStorage';
import { useText } from '../../shared/hooks/useText';
import { parseDraft } from './draftStorage';

/** What the user wrote at a gate where they can't decide any more, so that they can copy it. */
export const UnsentText = (props: {
  /** Name of the draft. */
  name: string;
  questions?: readonly AgentQuestion[];
  /** The user's saved decisions. A draft outlasts one whose response never reached the page. */
  sent: readonly DecisionView[];
  /** The answers of the last approver. Drafts start with them. */
  given?: Selection['answers'];
}) => {
  const { name, sent, questions = [], given = {} } = props;
  const t = useText();
  const stored = useSyncExternalStore(subscribeToStorage, () =>
    getStoredItem(name),
  );
  const draft = useMemo(() => parseDraft(stored)?.draft, [stored]);
  const texts = [
    { id: '', label: t('gate.decide.comment'), text: draft?.comment },
    ...questions
      .filter(({ type, enum: values }) => type === 'string' && !values)
      .map(({ id, text }) => ({
        id,
        label: text,
        text: draft?.answers.get(id),
      }))
      .filter(({ id, text }) => text !== given[id]),
  ].filter(
    ({ id, text }) =>
      text?.trim() &&
      !sent.some(
        ({ comment, selection }) =>
          (id ? selection?.answers?.[id] : comment)?.toString().trim() ===
          text.trim(),
      ),
  );
  if (texts.length === 0) return null;
  return (
    <Notice
      severity="info"
      action={
        <Button
          size="small"
          color="inherit"
          onClick={() => setStoredItem(name, undefined)}
        >
          {' '}
          {t('gate.draft.discard')}{' '}
        </Button>
      }
      title={t('gate.draft.unsent')}
    >
      {texts.map(({ id, label, text }) => (
        <div key={id}>
          <Muted as="div" small>
            {label}
          </Muted>
          <Typography style={{ whiteSpace: 'pre-wrap' }}>{text}</Typography>
        </div>
      ))}
    </Notice>
  );
};
