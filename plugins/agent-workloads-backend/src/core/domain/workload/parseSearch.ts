import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** As in the output of `kubectl get -o name`, and in its short forms. */
const KIND = /^(?:workflows?(?:\.argoproj\.io)?|wf|pods?)\/(?=\S+$)/i;
const OBJECT_NAME = /^[a-z0-9][-.a-z0-9]*$/;
/** The name of a pod starts with that of its Workflow, and ends with a 32-bit hash. */
const POD_HASH = /-\d{4,10}$/;
/** The reverse of `getWorkflowName`. */
const ATTEMPT_NAME = /^(.+)-([1-9]\d{0,5})$/;
/** Argo's limit, because it puts the name in a label. */
const MAX_WORKFLOW_NAME_LENGTH = 63;

/** What somebody typed or pasted to find a run. */
export interface Search {
  text: string;
  /** The Workflows that the text may name, itself or by one of their pods. */
  workflowNames: string[];
  /** The attempts whose Workflows have these names, if Backstage launched them. */
  attempts: Array<{ name: string; attempt: number }>;
}

export function parseSearch(input: string): Search {
  const text = input.trim().replace(KIND, '') || input;
  const name = toSearchText(text);
  const starts = POD_HASH.test(name)
    ? Array.from(name.matchAll(/-/g), ({ index }) => name.slice(0, index))
    : [];
  const workflowNames = [name, ...starts].filter(
    each => OBJECT_NAME.test(each) && each.length <= MAX_WORKFLOW_NAME_LENGTH,
  );
  const attempts = workflowNames.flatMap(each => {
    const [, workload, attempt] = ATTEMPT_NAME.exec(each) ?? [];
    return workload ? { name: workload, attempt: Number(attempt) } : [];
  });
  return { text, workflowNames, attempts };
}
