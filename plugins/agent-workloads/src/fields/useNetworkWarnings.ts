import {
  CHANGE_PIPELINE,
  ENVIRONMENT_SERVICES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useText } from '../shared/hooks/useText';
import { readLinkedValues } from './fieldProps';
import type { Answers } from './listChanges';

/** The answers that affect the network rules, as the template passes them on. The backend adds the platform's. */
function toNetworkValues(answers: Answers, kept: Answers): Answers {
  const namespaces = [
    kept.serviceNamespaces,
    answers.pipeline === CHANGE_PIPELINE && answers.gitNamespaces,
  ];
  const values: Record<string, unknown> = {
    pipeline: answers.pipeline,
    networkRules: answers.updateNetworkRules ? 'strict' : undefined,
    apiServerCidrs: kept.apiServerCidrs,
    serviceCidrs: answers.serviceCidrs,
    allowedRepositories: answers.allowedRepositories,
    allowedHosts: answers.allowedHosts || undefined,
    proxyUrl: answers.proxyUrl || undefined,
    noProxy: answers.noProxy || undefined,
    installS3: answers.s3 === 'install' || answers.s3 === 'versitygw',
  };
  for (const { name: service, address } of ENVIRONMENT_SERVICES) {
    if (answers[service] === 'shared') continue;
    const isOwn = answers[service] === 'bring';
    values[address] = isOwn ? answers[address] : '';
    values[`${service}Cidrs`] = answers[`${service}Cidrs`] ?? [];
    if (isOwn) namespaces.push(answers[`${service}Namespaces`]);
  }
  return { ...values, serviceNamespaces: namespaces.flat().filter(Boolean) };
}

/** What the network rules would block or leave open. `kept` has an existing environment's values that the form doesn't show. */
export function useNetworkWarnings(
  answers: Answers,
  kept: Answers = {},
): string[] {
  const t = useText();
  const { cluster = '', namespace = '' } = readLinkedValues(answers);
  const values = toNetworkValues(answers, kept);
  const key = JSON.stringify([cluster, namespace, values]);
  const settledKey = useDebouncedValue(key);
  const { data, error } = useServerQuery(
    ['network-preview', settledKey],
    (api, options) =>
      api.previewEnvironmentNetwork(
        { cluster, namespace },
        { values },
        options,
      ),
    { enabled: key === settledKey && cluster !== '' && namespace !== '' },
  );
  return error
    ? [t('fields.changes.networkUnchecked', { reason: error.message })]
    : (data?.warnings ?? []).map(warning => `${warning}.`);
}
