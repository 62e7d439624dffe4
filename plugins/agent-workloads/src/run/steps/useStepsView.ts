import { useState } from 'react';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import type { Theme } from '@material-ui/core/styles';
import { setStoredItem, getStoredItem } from '../../shared/browserStorage';
import type { Direction } from './stepGraph';

/** A drawing to the right or down, or a list. */
export type StepsView = Direction | 'list';

export const STEPS_VIEWS: readonly StepsView[] = ['right', 'down', 'list'];
const KEY = 'agent-workloads.steps';

/** The view that the user chose in this browser, or else a list for jobs and phones. */
export function useStepsView(
  isJob: boolean,
): [StepsView, (view: StepsView) => void] {
  const narrow = useMediaQuery<Theme>(theme => theme.breakpoints.down('xs'), {
    noSsr: true,
  });
  const [chosen, setChosen] = useState(() => getStoredItem(KEY));
  const choose = (view: StepsView) => {
    setChosen(view);
    setStoredItem(KEY, view);
  };
  const stored = STEPS_VIEWS.find(view => view === chosen);
  return [stored ?? (narrow || isJob ? 'list' : 'right'), choose];
}
