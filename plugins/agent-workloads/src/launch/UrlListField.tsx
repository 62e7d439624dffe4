import { useState } from 'react';
import Button from '@material-ui/core/Button';
import FormHelperText from '@material-ui/core/FormHelperText';
import IconButton from '@material-ui/core/IconButton';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import AddIcon from '@material-ui/icons/Add';
import DeleteOutlineIcon from '@material-ui/icons/DeleteOutline';
import { MAX_TARGET_URLS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import { normalizeUrl, splitSites } from './siteUrls';

const useStyles = makeStyles(theme => ({
  group: { border: 0, margin: 0, padding: 0, minWidth: 0 },
  legend: { padding: 0, fontWeight: 600, marginBottom: theme.spacing(1) },
  row: {
    display: 'flex',
    alignItems: 'flex-start',
    gap: theme.spacing(0.5),
    marginBottom: theme.spacing(1),
  },
}));

const isPasted = (event: Event) =>
  event instanceof InputEvent && event.inputType === 'insertFromPaste';

/** A list of sites, each with its own problem. Each address of a pasted text gets its own row. */
export const UrlListField = (props: {
  urls: readonly string[];
  /** Says what is wrong with `targetUrls` or one of them, e.g. `targetUrls.0`. */
  getProblem(field: string): string | undefined;
  onChange(urls: string[]): void;
}) => {
  const { urls, getProblem, onChange } = props;
  const problem = getProblem('targetUrls');
  const [ignoredWords, setIgnoredWords] = useState<readonly string[]>([]);
  const t = useText();
  const classes = useStyles();
  const replace = (index: number, rows: string[], others: string[] = []) => {
    setIgnoredWords(others);
    onChange([...urls.slice(0, index), ...rows, ...urls.slice(index + 1)]);
  };
  /**
   * Puts each URL in its own row. Called only on paste and blur, because
   * splitting while the user types would send input to the wrong row.
   */
  const splitIntoRows = (index: number, text: string) => {
    const { sites, others } = splitSites(text);
    if (sites.length + others.length > 1) replace(index, sites, others);
  };
  const getUrlHint = (typed: string) => {
    const address = normalizeUrl(typed);
    return address === typed.trim()
      ? undefined
      : t('launch.form.visits', { address });
  };
  const remove = (index: number) => {
    const rest = urls.filter((_, i) => i !== index);
    onChange(rest.length > 0 ? rest : ['']);
  };
  return (
    <fieldset className={classes.group}>
      <legend className={classes.legend}>
        {t('launch.field.targetUrls.title')}
      </legend>
      {urls.map((url, i) => {
        const urlProblem = getProblem(`targetUrls.${i}`);
        return (
          // Rows have no id, so their index is the key.
          // eslint-disable-next-line react/no-array-index-key
          <div className={classes.row} key={i}>
            <TextField
              fullWidth
              size="small"
              variant="outlined"
              value={url}
              placeholder="https://"
              error={
                urlProblem !== undefined || (i === 0 && problem !== undefined)
              }
              helperText={urlProblem ?? getUrlHint(url)}
              inputProps={{
                'aria-label': t('launch.form.url', { n: String(i + 1) }),
                inputMode: 'url',
                maxLength: 1024 * MAX_TARGET_URLS,
              }}
              onChange={({ target, nativeEvent }) => {
                replace(i, [target.value]);
                if (isPasted(nativeEvent)) splitIntoRows(i, target.value);
              }}
              onBlur={() => splitIntoRows(i, url)}
            />
            <IconButton
              size="small"
              style={{ marginTop: 5 }}
              aria-label={t('launch.form.removeUrl', { n: String(i + 1) })}
              onClick={() => remove(i)}
            >
              <DeleteOutlineIcon fontSize="small" />
            </IconButton>
          </div>
        );
      })}
      <Button
        size="small"
        color="primary"
        startIcon={<AddIcon />}
        disabled={urls.length >= MAX_TARGET_URLS}
        onClick={() => onChange([...urls, ''])}
      >
        {t('launch.form.addUrl')}
      </Button>
      {ignoredWords.length > 0 && (
        <FormHelperText role="status">
          {t('launch.form.leftOut', { words: ignoredWords.join(' ') })}
        </FormHelperText>
      )}
      <FormHelperText error={problem !== undefined}>
        {problem ?? t('launch.field.targetUrls.description')}
      </FormHelperText>
    </fieldset>
  );
};
