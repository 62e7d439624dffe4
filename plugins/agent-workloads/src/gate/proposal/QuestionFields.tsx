import { forwardRef } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import {
  type AgentQuestion,
  parameterField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getAnswerProblem,
  getAnswerText,
  type Draft,
  toQuestionParameter,
} from '../decision/selection';
import { SchemaField } from '../../form/SchemaField';
import { formatProblem } from '../../form/formatProblem';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  question: {
    marginBottom: theme.spacing(2),
    // Questions are longer than the usual labels, so they need their own lines.
    // Twice, to win against the styles of the field.
    '&& label': {
      position: 'static',
      transform: 'none',
      marginBottom: theme.spacing(0.75),
      lineHeight: 1.4,
      color: theme.palette.text.primary,
      overflowWrap: 'anywhere',
      whiteSpace: 'pre-wrap',
      fontSize: '0.875rem',
    },
    '& fieldset': { top: 0 },
    '& legend': { display: 'none' },
  },
}));

/** The agent's questions to the approver. */
export const QuestionFields = forwardRef<
  HTMLDivElement,
  {
    questions: readonly AgentQuestion[];
    draft: Draft;
    /** Marks questions without an answer. */
    showMissing: boolean;
    onAnswer(id: string, text: string): void;
  }
>((props, ref) => {
  const { questions, draft, showMissing, onAnswer } = props;
  const t = useText();
  const classes = useStyles();
  return (
    <div ref={ref}>
      {questions.map(question => {
        const parameter = toQuestionParameter(question);
        const value = getAnswerText(draft, question);
        return (
          <div key={question.id} className={classes.question}>
            <SchemaField
              schema={parameterField(parameter)}
              required={parameter.required}
              value={value}
              problem={
                value || showMissing
                  ? formatProblem(t, getAnswerProblem(question, value))
                  : undefined
              }
              onChange={text => onAnswer(question.id, text)}
            />
          </div>
        );
      })}
    </div>
  );
});

/** Moves the focus to the field in an element. */
export function focusFirstInput(element: Element | undefined): void {
  element
    ?.querySelector<HTMLElement>('input:not([aria-hidden]), [role=button]')
    ?.focus();
}
