import type { ReactNode } from 'react';
import Button from '@material-ui/core/Button';
import { ButtonRow } from '../shared/components/ButtonRow';
import { useText } from '../shared/hooks/useText';

/** The buttons that submit the form. `children` are the quieter ones beside them. */
export const LaunchButtons = (props: {
  label: string;
  targetCount: number;
  isPending: boolean;
  isDone: boolean;
  onSubmit(tryFirst: boolean): void;
  children: ReactNode;
}) => {
  const { label, targetCount, isPending, isDone, onSubmit } = props;
  const t = useText();
  const isBatch = targetCount > 1;
  return (
    <ButtonRow gap={16}>
      <ButtonRow style={{ marginRight: 'auto' }}>
        <Button
          variant="contained"
          color="primary"
          // Enabled while pending, so that it keeps the focus if the launch is held.
          disabled={isDone}
          onClick={() => onSubmit(true)}
        >
          {label}
        </Button>
        {isBatch && (
          <Button
            variant="outlined"
            color="primary"
            disabled={isPending || isDone}
            onClick={() => onSubmit(false)}
          >
            {t('launch.targets.launchAll', { total: String(targetCount) })}
          </Button>
        )}
      </ButtonRow>
      {props.children}
    </ButtonRow>
  );
};
