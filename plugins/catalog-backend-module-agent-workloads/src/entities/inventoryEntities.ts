import type { Entity } from '@backstage/catalog-model';
import type { InventoryContent } from '../Inventory';
import { environmentEntity } from './environmentEntity';
import { pipelineEntity } from './pipelineEntity';
import { templateEntity } from './templateEntity';

/** An entity, with the cluster and namespace of its object. */
export interface PlacedEntity {
  cluster: string;
  namespace: string;
  entity: Entity;
}

/** All entities of the inventory, without those that a repository registers itself. */
export function inventoryEntities(
  {
    environments,
    pipelines,
  }: Pick<InventoryContent, 'environments' | 'pipelines'>,
  appUrl: string | undefined,
): PlacedEntity[] {
  const place = (
    { cluster, namespace }: Omit<PlacedEntity, 'entity'>,
    entity: Entity,
  ) => ({ cluster, namespace, entity });
  return [
    ...environments
      .filter(({ external }) => !external)
      .map(view => place(view, environmentEntity(view, appUrl))),
    ...pipelines
      .filter(({ external }) => !external)
      .map(view => place(view, pipelineEntity(view, appUrl))),
    // A pipeline that can't be launched gets no template: its last step would fail.
    ...pipelines
      .filter(({ launchable, problems }) => launchable && problems.length === 0)
      .map(view => place(view, templateEntity(view))),
  ];
}
