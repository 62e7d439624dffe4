import type { ReactNode } from 'react';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { parseEntityRef } from '@backstage/catalog-model';
import { useText } from '../hooks/useText';

/** A link to the entity, or plain text if the ref is invalid. Shows the name of the entity if it has no children. */
export const EntityLink = (props: {
  entityRef?: string;
  children?: ReactNode;
}) => {
  const { entityRef, children } = props;
  const t = useText();
  if (!entityRef) {
    return <>{t('common.unknown')}</>;
  }
  return isRef(entityRef) ? (
    <EntityRefLink entityRef={entityRef} hideIcon>
      {children}
    </EntityRefLink>
  ) : (
    <>{entityRef}</>
  );
};

function isRef(ref: string): boolean {
  try {
    parseEntityRef(ref);
    return true;
  } catch {
    return false;
  }
}
