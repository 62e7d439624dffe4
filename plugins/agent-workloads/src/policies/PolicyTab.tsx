import {
  type PipelineRef,
  takesField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { usePipeline } from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';
import { PolicyEditor } from './PolicyEditor';
import { usePolicy } from './usePolicy';

/** The rules and the policy of a pipeline. */
export function PolicyTab({ pipeline }: { pipeline: PipelineRef }) {
  const t = useText();

  // Without it, all rules are listed, only without the pipeline's numbers.
  const view = usePipeline(pipeline).data;
  return (
    <Await
      query={usePolicy(pipeline)}
      errorTitle={t('policy.failed')}
      skeleton={320}
    >
      {policy => (
        <PolicyEditor
          key={JSON.stringify(pipeline)}
          pipeline={pipeline}
          policy={policy}
          context={{
            terms: view?.terms,
            takesUrls: view ? takesField(view, 'targetUrls') : undefined,
          }}
        />
      )}
    </Await>
  );
}
