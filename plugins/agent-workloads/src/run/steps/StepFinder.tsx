import { useState } from 'react';
import TextField from '@material-ui/core/TextField';
import Autocomplete, {
  createFilterOptions,
} from '@material-ui/lab/Autocomplete';
import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateStates } from './stepStates';
import { getStepState } from '../../shared/theme/tone';
import { ToneIcon } from '../../shared/components/ToneIcon';
import { useText } from '../../shared/hooks/useText';
import { getStepTitle } from '../../shared/format/stepTitle';

/** People don't read longer lists. More letters narrow the list. */
const filter = createFilterOptions<NodeView>({ limit: 30 });

type Props = {
  steps: readonly NodeView[];
  gates: GateStates;
  onChoose(id: string): void;
};

/** Finds a step in the drawing by name, even inside a box with many steps. */
export const StepFinder = ({ steps, gates, onChoose }: Props) => {
  const t = useText();
  const [text, setText] = useState('');
  return (
    <Autocomplete<NodeView>
      size="small"
      value={null}
      inputValue={text}
      onInputChange={(_, next, reason) => reason !== 'reset' && setText(next)}
      options={[...steps]}
      filterOptions={filter}
      getOptionLabel={step => getStepTitle(step)}
      onChange={(_, step) => {
        if (step) {
          setText('');
          onChoose(step.id);
        }
      }}
      noOptionsText={t('workload.graph.notFound')}
      renderOption={step => {
        const state = getStepState(step, gates.get(step.id));
        return (
          <span
            style={{
              display: 'flex',
              alignItems: 'center',
              gap: 8,
              overflowWrap: 'anywhere',
            }}
          >
            <ToneIcon tone={state.tone} />
            {getStepTitle(step)} ({t(state.text)})
          </span>
        );
      }}
      renderInput={params => (
        <TextField
          {...params}
          variant="outlined"
          placeholder={t('workload.graph.search')}
          inputProps={{
            ...params.inputProps,
            'aria-label': t('workload.graph.search'),
          }}
        />
      )}
    />
  );
};
