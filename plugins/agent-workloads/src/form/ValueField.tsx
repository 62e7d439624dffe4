import { type ComponentProps, useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import IconButton from '@material-ui/core/IconButton';
import { makeStyles } from '@material-ui/core/styles';
import VisibilityIcon from '@material-ui/icons/Visibility';
import VisibilityOffIcon from '@material-ui/icons/VisibilityOff';
import { removeHidden } from '../shared/format/hiddenCharacters';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useText } from '../shared/hooks/useText';
import { toneColor } from '../shared/theme/toneColors';
import { describeHidden } from './describeHidden';
import { FormField } from './FormField';
import { isBrokenJson } from './isBrokenJson';

/** The space between two words is a trailing one for this long. */
const TYPING_PAUSE_MS = 1000;

const useStyles = makeStyles(theme => ({
  warning: { display: 'block', color: toneColor(theme, 'waiting') },
  remove: { padding: theme.spacing(0, 0.5), minWidth: 0, minHeight: 24 },
  reveal: { margin: theme.spacing(-1, -0.5, -1, 0.5) },
  // A password input would drop the line ends of a pasted key.
  masked: { '& textarea, & input': { '-webkit-text-security': 'disc' } },
}));

/** A field whose text reaches a step as it is. It warns of characters that people can't see, but doesn't refuse them. */
export const ValueField = (
  props: Omit<ComponentProps<typeof FormField>, 'options' | 'className'> & {
    isSecret?: boolean;
    /** White space means nothing in it, as in an objective. */
    isProse?: boolean;
    /** The pipeline's author wrote the value, and so presumably meant it. */
    isDefault?: boolean;
    /** The parameter, if the field should warn of broken JSON. */
    checksJson?: Parameters<typeof isBrokenJson>[1];
  },
) => {
  const { isSecret, isProse, isDefault, checksJson, ...field } = props;
  const { label, value, minRows = 1, onChange } = field;
  const t = useText();
  const classes = useStyles();
  const input = useRef<HTMLElement>(null);
  const [isRevealed, setRevealed] = useState(false);
  const settled = useDebouncedValue(value, TYPING_PAUSE_MS);
  const separator = minRows > 1 ? /(\S)[ \n]$/ : /(\S) $/;
  const checked = value === settled ? value : value.replace(separator, '$1');
  const warning = isDefault ? '' : describeHidden(t, checked, isProse);
  // JSON is broken while it is being typed, so the warning waits for a pause.
  const hasBrokenJson =
    checksJson &&
    [settled, value].every(text => isBrokenJson(text, checksJson));
  const isMasked = isSecret && !isRevealed;
  return (
    <FormField
      {...field}
      inputRef={input}
      isPrivate={isSecret}
      className={isMasked ? classes.masked : undefined}
      endAdornment={
        isSecret && (
          <IconButton
            size="small"
            className={classes.reveal}
            aria-label={t(`launch.form.${isMasked ? 'show' : 'hide'}`, {
              label,
            })}
            onClick={() => setRevealed(!isRevealed)}
          >
            {isMasked ? <VisibilityIcon /> : <VisibilityOffIcon />}
          </IconButton>
        )
      }
      warning={
        (warning || hasBrokenJson) && (
          <>
            {hasBrokenJson && (
              <span role="alert" className={classes.warning}>
                {t('launch.form.brokenJson')}
              </span>
            )}
            {warning && (
              <span className={classes.warning}>
                <span role="alert">{warning}</span>{' '}
                <Button
                  size="small"
                  color="primary"
                  className={classes.remove}
                  aria-label={t('launch.hidden.removeFrom', { label })}
                  onClick={() => {
                    onChange(removeHidden(value, isProse));
                    input.current?.focus();
                  }}
                >
                  {t('launch.hidden.remove')}
                </Button>
              </span>
            )}
          </>
        )
      }
    />
  );
};
