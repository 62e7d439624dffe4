import { getStepState, getRunTone } from './tone';

describe('getStepState', () => {
  it('says how a gate was closed, which Argo calls failed', () => {
    expect(getStepState({ phase: 'Failed' }, 'Rejected')).toEqual({
      text: 'common.gateState.Rejected',
      tone: 'rejected',
    });
  });

  it('leaves a step, and a gate that waits, with their own state', () => {
    expect(getStepState({ phase: 'Failed', stopped: true })).toEqual({
      tone: 'stopped',
      text: 'common.state.Stopped',
    });
    expect(getStepState({ phase: 'Failed' })).toMatchObject({
      text: 'common.nodePhase.Failed',
    });
    expect(getStepState({ phase: 'Waiting' }, 'Waiting').text).toBe(
      'common.nodePhase.Waiting',
    );
  });

  it('says that a step failed and is tried again, which Argo calls running', () => {
    const tries = [{ id: '0', phase: 'Failed' as const }];
    expect(getStepState({ phase: 'Running', tries }).tone).toBe('retrying');
    expect(getStepState({ phase: 'Succeeded', tries }).tone).toBe('ok');
  });

  it('says that a step can’t start, which Argo calls pending', () => {
    const blocked = { message: 'There is no such image' };
    expect(getStepState({ phase: 'Pending', blocked }).tone).toBe('blocked');
  });
});

it('never shows a run as a success that found nothing, or did something unapproved', () => {
  const run = { state: 'Completed', standing: 'Differs' } as const;
  expect(getRunTone(run)).toBe('failed');
  expect(getRunTone({ ...run, standing: 'NothingFound' })).toBe('empty');
  expect(getRunTone({ state: 'Completed' })).toBe('ok');
  expect(getRunTone({ ...run, standing: 'Newer' })).toBe('ok');
});
