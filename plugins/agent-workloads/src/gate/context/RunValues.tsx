import type { ComponentType, ReactNode } from 'react';
import type {
  AttemptView,
  ScheduledRun,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { useText } from '../../shared/hooks/useText';
import { SHOWN_RUN_VALUES, ValueList } from './ValueList';
import { RefText } from '../../shared/components/RefText';

/** The values that an attempt runs with, including defaults. */
export const RunValues = (props: {
  attempt?: AttemptView;
  spec?: WorkloadDetail['spec'];
  run?: ScheduledRun;
  isUnfolded?: boolean;
  frame: ComponentType<{ title: string; children: ReactNode }>;
}) => {
  const { attempt, spec, isUnfolded, frame: Frame } = props;
  const t = useText();
  if (!attempt) return null;
  const { parameters = [], parametersProblem } = attempt;
  const urls = [spec?.targetUrls].flat().join('\n');
  const values = urls
    ? [{ name: 'target_urls', value: urls }, ...parameters]
    : parameters;
  if (values.length === 0 && !parametersProblem) return null;
  return (
    <Frame title={t('gate.launchParameters')}>
      {values.length > 0 && (
        <ValueList
          values={values}
          run={props.run}
          initialCount={SHOWN_RUN_VALUES}
          isUnfolded={isUnfolded}
        />
      )}
      {parametersProblem && (
        <Muted as="div">
          <RefText text={parametersProblem} />
        </Muted>
      )}
    </Frame>
  );
};
