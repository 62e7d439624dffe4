import { Link } from '@backstage/core-components';
import TextField from '@material-ui/core/TextField';
import { Readable } from '../shared/components/Readable';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useSettled } from '../shared/hooks/useSettled';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, frameOf, isChange, placeOf } from './fieldProps';
import { useExisting } from './useExisting';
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
  const { cluster, namespace, title = '', basis } = placeOf(props);
  const onEdit = useSuggestedName(props, suggestName(title));
  const isSettled = useSettled(name) === name;
  return (
    <Readable>
      <TextField
        {...frameOf(props, { title: t('fields.pipeline.name') })}
        fullWidth
        autoComplete="off"
        value={name}
        inputProps={{ spellCheck: false }}
        onChange={event => onEdit(event.target.value)}
      />
      <div aria-live="polite">
        {cluster && namespace && name && isSettled && !isChange({ basis }) && (
          <LiveCheck place={{ cluster, namespace, pipeline: name }} />
        )}
      </div>
    </Readable>
  );
};

function LiveCheck(props: {
  place: { cluster: string; namespace: string; pipeline: string };
}) {
  const { place } = props;
  const t = useText();
  const links = useLinks();
  const { data, error } = useExisting(place, true);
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
          <Link to={links.change(place)}>{t('fields.pipeline.change')}</Link>
        </>
      )}
    </StatusLabel>
  );
}
