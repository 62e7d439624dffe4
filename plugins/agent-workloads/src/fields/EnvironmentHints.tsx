import Alert from '@material-ui/lab/Alert';
import {
  limitProblem,
  neededSecrets,
  secretCommand,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CommandSnippet } from '../shared/CommandSnippet';
import { useText } from '../shared/useText';
import type { Answers } from './listChanges';

/** What people should know before they create an environment with these answers. */
export const EnvironmentHints = (props: {
  answers: Answers;
  /** Those of today. */
  before?: Answers;
}) => {
  const { answers, before = {} } = props;
  const t = useText();
  const limits = (['cpu', 'memory'] as const).flatMap(limit => {
    const text = answers[limit];
    return (typeof text === 'string' && limitProblem(limit, text)) || [];
  });
  const present = neededSecrets(before).map(({ name }) => name);
  const commands = neededSecrets(answers)
    .filter(({ name }) => !present.includes(name))
    .flatMap(secret => secretCommand(String(answers.namespace), secret) ?? []);
  return (
    <>
      {limits.map(message => (
        <Alert key={message} severity="warning">
          {message}
        </Alert>
      ))}
      {answers.s3 === 'install' && before.s3 !== 'install' && (
        <Alert severity="warning">{t('fields.changes.minio')}</Alert>
      )}
      {commands.length > 0 && (
        <Alert severity="info">
          {t('fields.changes.secrets')}
          <CommandSnippet commands={commands} />
        </Alert>
      )}
    </>
  );
};
