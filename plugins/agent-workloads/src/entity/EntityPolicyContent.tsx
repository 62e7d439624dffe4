import { useEntity } from '@backstage/plugin-catalog-react';
import { PolicyTab } from '../policies/PolicyTab';
import { Readable } from '../shared/components/Readable';
import { placeOfEntity } from './entityPlace';

/** The policy of the page's pipeline. */
export const EntityPolicyContent = () => {
  const place = placeOfEntity(useEntity().entity);
  if (!place?.pipeline) return null;
  const { cluster, namespace, pipeline: name } = place;
  return (
    <Readable>
      <PolicyTab pipeline={{ cluster, namespace, name }} />
    </Readable>
  );
};
