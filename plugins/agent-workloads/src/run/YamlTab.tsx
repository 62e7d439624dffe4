import { useMemo } from 'react';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { toYaml } from './toYaml';

/** The workload as YAML. */
export const YamlTab = ({ workload }: { workload: WorkloadDetail }) => {
  const t = useText();
  const yaml = useMemo(() => toYaml(workload), [workload]);
  return (
    <Section title={t('workload.yaml.title')}>
      <YamlSnippet text={yaml} />
    </Section>
  );
};
