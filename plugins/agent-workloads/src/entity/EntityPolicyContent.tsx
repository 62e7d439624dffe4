import { useEntity } from '@backstage/plugin-catalog-react';
import {
  type PipelineRef,
  takesField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { pipelineKey } from '../shared/hooks/useLinks';
import { usePipelines } from '../shared/hooks/usePipelines';
import { Await } from '../shared/components/Await';
import { Readable } from '../shared/components/Readable';
import { useText } from '../shared/hooks/useText';
import { PolicyEditor } from '../policies/PolicyEditor';
import { usePolicy } from '../policies/usePolicy';
import { placeOfEntity } from './entityPlace';

/** The policy of the page's pipeline. */
export const EntityPolicyContent = () => {
  const place = placeOfEntity(useEntity().entity);
  if (!place?.pipeline) return null;
  const { cluster, namespace, pipeline: name } = place;
  return (
    <Readable>
      <Policy pipeline={{ cluster, namespace, name }} />
    </Readable>
  );
};

function Policy({ pipeline }: { pipeline: PipelineRef }) {
  const t = useText();
  const key = pipelineKey({ ...pipeline, kind: 'WorkflowTemplate' });
  // Without it, all rules are listed, only without the pipeline's numbers.
  const view = usePipelines().data?.items.find(
    each => pipelineKey(each) === key,
  );
  return (
    <Await
      query={usePolicy(pipeline)}
      failed={t('policy.failed')}
      skeleton={320}
    >
      {policy => (
        <PolicyEditor
          key={JSON.stringify(pipeline)}
          pipeline={pipeline}
          policy={policy}
          context={{
            terms: view?.terms,
            takesUrls: view && takesField(view, 'targetUrls'),
          }}
        />
      )}
    </Await>
  );
}
