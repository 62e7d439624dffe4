import { Link } from '@backstage/core-components';
import Typography from '@material-ui/core/Typography';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';
import { useText } from '../shared/hooks/useText';
import type { LinkedValues } from './fieldProps';

/** Leads to the form for an Argo namespace, with the answers that both forms ask for. */
export function ArgoNamespaceLink({ title, owner, cluster }: LinkedValues) {
  const t = useText();
  const link = useTemplateLink('argo-namespace', { title, owner, cluster });
  return link ? (
    <Typography variant="body2" paragraph>
      {/* Without a reload, the scaffolder keeps all answers, such as the name of the environment. */}
      <Link to={link} underline="always" reloadDocument>
        {t('fields.namespace.argo')}
      </Link>
    </Typography>
  ) : null;
}
