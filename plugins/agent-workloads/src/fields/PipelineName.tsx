import { Link } from '@backstage/core-components';
import TextField from '@material-ui/core/TextField';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useText } from '../shared/hooks/useText';
import {
  type FieldProps,
  getTextFieldProps,
  isChange,
  getLinkedValues,
} from './fieldProps';
import { useExistingResource } from './useExistingResource';
import { useReveal } from './Fold';
import { slugify } from './slugify';
import { useSuggestedName } from './useSuggestedName';

const MAX_LENGTH = 40;

const suggestName = (title: string): string =>
  slugify(title)
    .replace(/^[^a-z]+/, '')
    .slice(0, MAX_LENGTH)
    .replace(/-$/, '');

/** Name for a pipeline. Says while the user types whether the pipeline exists. */
export const PipelineName = (props: FieldProps<string>) => {
  const { formData: name = '' } = props;
  const t = useText();
  const { cluster, namespace, title = '', basis } = getLinkedValues(props);
  const onEdit = useSuggestedName(props, suggestName(title));
  const isSettled = useDebouncedValue(name) === name;
  return (
    <AccessibleTheme>
      <TextField
        {...getTextFieldProps(props, { title: t('fields.pipeline.name') })}
        fullWidth
        autoComplete="off"
        value={name}
        inputProps={{ spellCheck: false }}
        onChange={event => onEdit(event.target.value)}
      />
      <div aria-live="polite">
        {cluster && namespace && name && isSettled && !isChange({ basis }) && (
          <LiveCheck target={{ cluster, namespace, pipeline: name }} />
        )}
      </div>
    </AccessibleTheme>
  );
};

function LiveCheck(props: {
  target: { cluster: string; namespace: string; pipeline: string };
}) {
  const { target } = props;
  const t = useText();
  const links = useLinks();
  const { data, error } = useExistingResource(target, true);
  useReveal(data?.existing !== undefined);
  if (!error && !data?.existing) return null;
  return (
    <StatusLabel plain sentence tone="waiting">
      {error ? (
        t('fields.pipeline.unchecked', { message: error.message })
      ) : (
        <>
          {t('fields.pipeline.exists')}{' '}
          {data?.existing?.form.notInForm.length !== 0 &&
            `${t('fields.pipeline.partly')} `}
          <Link to={links.change(target)}>{t('fields.pipeline.change')}</Link>
        </>
      )}
    </StatusLabel>
  );
}
