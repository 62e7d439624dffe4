import Alert from '@material-ui/lab/Alert';
import {
  limitProblem,
  neededSecrets,
  NO_PIPELINE,
  secretCommand,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { useText } from '../shared/hooks/useText';
import { Fold } from './Fold';
import type { Answers } from './listChanges';
import { useNetworkWarnings } from './useNetworkWarnings';
import { exceedsStorage, listResizedServices } from './volumes';

/** What people should know before they create an environment with these answers. */
export const EnvironmentHints = (props: {
  answers: Answers;
  /** The environment's current values. */
  before?: Answers;
  /** The existing values that the form doesn't show. */
  kept?: Answers;
  /** Services with data that nothing uses after the change. */
  unused: readonly string[];
}) => {
  const { answers, before = {}, unused } = props;
  const t = useText();
  const limits = (['cpu', 'memory'] as const).flatMap(limit => {
    const text = answers[limit];
    return (typeof text === 'string' && limitProblem(limit, text)) || [];
  });
  const resized = listResizedServices(before, answers);
  const network = useNetworkWarnings(answers, props.kept);
  const warnings = [
    ...network,
    // What the team's own agent needs is unknown.
    ...(answers.pipeline === NO_PIPELINE ? [] : limits),
    answers.s3 === 'install' &&
      before.s3 !== 'install' &&
      t('fields.changes.minio'),
    resized.length > 0 &&
      t('fields.changes.resized', { names: resized.join(', ') }),
    exceedsStorage(answers) && t('fields.changes.tooLarge'),
    unused.length > 0 &&
      !answers.removeData &&
      t('fields.changes.unused', { names: unused.join(', ') }),
  ].filter(text => text !== false);
  const present = neededSecrets(before).map(({ name }) => name);
  const commands = neededSecrets(answers)
    .filter(({ name }) => !present.includes(name))
    .flatMap(secret => secretCommand(String(answers.namespace), secret) ?? []);
  return (
    <>
      {warnings.map(message => (
        <Alert
          key={message}
          severity="warning"
          style={{ overflowWrap: 'anywhere' }}
        >
          {message}
        </Alert>
      ))}
      {commands.length > 0 && (
        <Fold title={t('fields.changes.secretsTitle')}>
          {t('fields.changes.secrets')}
          <CommandSnippet commands={commands} />
        </Fold>
      )}
    </>
  );
};
