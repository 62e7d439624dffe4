import type { RunControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { maskByName } from '../../form/secretValues';
import { Notice } from '../../shared/components/Notice';
import { toHeadline } from '../../shared/format/headline';
import { spellOutHidden } from '../../shared/format/hiddenCharacters';
import { useText } from '../../shared/hooks/useText';

const MAX_UNSCROLLED = 6;

export type ParameterChange = NonNullable<
  RunControls['parameterChanges']
>[number];

/** What the next attempt does where the pipeline's parameters have changed. */
export const ParameterChanges = (props: {
  title: string;
  changes?: readonly ParameterChange[];
}) => {
  const { title, changes = [] } = props;
  const t = useText();
  if (changes.length === 0) return null;
  const show = (label: string, name: string, value: string | undefined) =>
    value !== undefined && (
      <>
        {' '}
        {label}{' '}
        <code>
          {toHeadline(
            spellOutHidden(maskByName(name, value)).replaceAll('\n', ' '),
          ) || '""'}
        </code>
        .
      </>
    );
  const kept = changes.filter(({ effect }) => effect === 'kept');
  return (
    <Notice
      severity={kept.length === changes.length ? 'info' : 'warning'}
      title={title}
      role="note"
      // A long list scrolls, so that the form around it stays in view.
      tabIndex={changes.length > MAX_UNSCROLLED ? 0 : undefined}
      style={
        changes.length > MAX_UNSCROLLED
          ? { maxHeight: 280, overflowY: 'auto' }
          : undefined
      }
      items={[...changes.filter(each => !kept.includes(each)), ...kept].map(
        ({ name, effect, lastValue, default: current }) => (
          <>
            {t(`gate.parameterChange.${effect}`, { name })}
            {show(t('gate.parameterChange.last'), name, lastValue)}
            {show(t('gate.parameterChange.current'), name, current)}
          </>
        ),
      )}
    />
  );
};
