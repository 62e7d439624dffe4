import type { PipelineRules } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { RegoRule } from '../../../core/domain/rules/parseRegoRules';

type Rule = PipelineRules['rules'][number];

/**
 * Describes the rules of one policy for display. `reasons` is sorted newest first. A reason code that no rule in the
 * text declares is listed as a rule too.
 */
export function describePolicyRules(facts: {
  source: Rule['source'];
  parsedRules: readonly RegoRule[];
  reasons: readonly PolicyReason[];
  frame?: TeamFrame;
}): Rule[] {
  const { source, parsedRules, reasons, frame } = facts;
  const titled = parsedRules.filter(
    ({ title, teamRule }) => title && !teamRule,
  );
  const named = new Set(titled.flatMap(({ codes }) => codes));
  const others = new Set([
    ...parsedRules.flatMap(({ codes }) => codes),
    ...reasons.map(({ code }) => code),
  ]);
  const untitled = [...others]
    .filter(code => !named.has(code))
    .map(code => ({ codes: [code], title: undefined }));
  return [...titled, ...untitled].map(({ title, codes }) => {
    const last = reasons.find(({ code }) => codes.includes(code));
    return {
      ...{ source, codes, title },
      ...{ message: last?.message, wouldPass: last?.wouldPass },
      mayOverrule:
        codes.length > 0 && codes.every(code => frame?.reasons.includes(code)),
    };
  });
}
