/** Starts the details of a row with the run's target, because the runs of a batch share their title. */
export const TargetName = ({ of: { target } }: { of: { target?: string } }) =>
  target ? (
    <>
      <strong>{target.replace(/^component:(default\/)?/, '')}</strong>
      {' · '}
    </>
  ) : null;
