import { Link } from '@backstage/core-components';
import TextField from '@material-ui/core/TextField';
import { Readable } from '../shared/components/Readable';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { useSettled } from '../shared/hooks/useSettled';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, frameOf, placeOf } from './fieldProps';
import { useExisting } from './useExisting';

/** Name for a pipeline. Says while the user types whether the pipeline exists. */
export const PipelineName = (props: FieldProps<string>) => {
  const { formData: name = '', onChange } = props;
  const t = useText();
  const { cluster, namespace } = placeOf(props);
  const isSettled = useSettled(name) === name;
  return (
    <Readable>
      <TextField
        {...frameOf(props, { title: t('fields.pipeline.name') })}
        fullWidth
        autoComplete="off"
        value={name}
        inputProps={{ spellCheck: false }}
        onChange={event => onChange(event.target.value || undefined)}
      />
      <div aria-live="polite">
        {cluster && namespace && name && isSettled && (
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
