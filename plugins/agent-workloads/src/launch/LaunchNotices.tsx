import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';

const KINDS = [
  ['problems', 'error'],
  ['warnings', 'warning'],
] as const;

/** Problems block a launch. Warnings don't. */
export const LaunchNotices = (props: {
  problems: readonly string[];
  warnings: readonly string[];
}) => {
  const t = useText();
  return KINDS.filter(([kind]) => props[kind].length > 0).map(
    ([kind, severity]) => (
      <Notice
        key={kind}
        severity={severity}
        title={t(`launch.dryRun.${kind}`)}
        items={[...new Set(props[kind])].map(text => (
          <RefText text={text} />
        ))}
        // A command in a message has its own line.
        style={{ whiteSpace: 'pre-line' }}
      />
    ),
  );
};
