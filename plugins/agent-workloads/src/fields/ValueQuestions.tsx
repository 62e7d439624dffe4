import type { ValueQuestion } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Radio from '@material-ui/core/Radio';
import RadioGroup from '@material-ui/core/RadioGroup';
import { useId } from 'react';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { toQuestionKey, type ValueAnswers } from './valueAnswers';

const MAX_LISTED_NAMESPACES = 5;

interface Props {
  answers: ValueAnswers;
  onChange(answers: ValueAnswers): void;
}

interface Item {
  question: ValueQuestion;
  /** The environments that have the value. */
  namespaces?: string[];
}

/** Asks whether values are old ones of the platform, or a team's own. Nothing is preselected, because nothing is known. */
export function ValueQuestions({
  items,
  ...props
}: Props & { items: readonly Item[] }) {
  const t = useText();
  if (items.length === 0) return null;
  return (
    <Section title={t('updates.questions.title')}>
      <Muted as="div">{t('updates.questions.text')}</Muted>
      <DividedList>
        {items.map(item => (
          <Question key={toQuestionKey(item.question)} {...item} {...props} />
        ))}
      </DividedList>
    </Section>
  );
}

function Question({
  question,
  namespaces = [],
  answers,
  onChange,
}: Props & Item) {
  const { name, value, platformValue, movesData } = question;
  const t = useText();
  const id = useId();
  const key = toQuestionKey(question);
  const follow = platformValue ? 'follow' : 'remove';
  const radio = <Radio color="primary" size="small" />;
  return (
    <li>
      <div id={id}>
        <strong>{name}</strong>: <code>{value}</code>
      </div>
      {namespaces.length > 0 && (
        <Muted as="div">
          {namespaces.length > MAX_LISTED_NAMESPACES
            ? t('updates.environments', { count: namespaces.length })
            : namespaces.join(', ')}
        </Muted>
      )}
      <RadioGroup
        aria-labelledby={id}
        name={id}
        value={answers[key] ?? ''}
        onChange={(_, answer) =>
          onChange({
            ...answers,
            [key]: answer === 'platform' ? answer : 'team',
          })
        }
      >
        <FormControlLabel
          value="platform"
          control={radio}
          label={t(`updates.questions.${movesData ? 'move' : follow}`, {
            value: platformValue,
          })}
        />
        <FormControlLabel
          value="team"
          control={radio}
          label={t('updates.questions.keep')}
        />
      </RadioGroup>
    </li>
  );
}
