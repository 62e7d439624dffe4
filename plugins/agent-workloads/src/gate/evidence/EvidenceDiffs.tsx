import { Fragment } from 'react';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type Artifact, getArtifactKey } from '../../files/artifacts';
import { LineComments } from '../../files/diff/LineCommentContext';
import { Muted } from '../../shared/components/Muted';
import { useText } from '../../shared/hooks/useText';
import { EvidenceDiff } from './EvidenceDiff';
import type { OnDiffState } from './useDiffCheck';

/** The files in which Change a component compares its diff with the last approved one. */
const COMPARISONS = [
  { file: 'since-approval.patch', text: 'sinceApproval' },
  { file: 'since-approval-conflicts.patch', text: 'conflicts' },
] as const;
const HEADING = { margin: '8px 0 0' };

/** The diffs to approve, after what has changed in them since the last approval. */
export const EvidenceDiffs = (props: {
  diffs: readonly Artifact[];
  actions: ReadonlyArray<Pick<ProposedAction, 'evidence'>>;
  onState: OnDiffState;
}) => {
  const { diffs, actions, onState } = props;
  const t = useText();
  const findBound = ({ file }: Artifact) =>
    actions.find(action => action.evidence?.file === file)?.evidence;
  const comparisons = COMPARISONS.flatMap(({ file, text }) => {
    const diff = diffs.find(one => one.file === file && !findBound(one));
    return diff ? { diff, text } : [];
  });
  return (
    <>
      {/* A comment names a line of the diff to approve. */}
      <LineComments.Provider value={undefined}>
        {comparisons.map(({ diff, text }) => (
          <Fragment key={text}>
            <h4 style={HEADING}>{t(`gate.evidence.${text}`)}</h4>
            {text === 'conflicts' && (
              <Muted>{t('gate.evidence.conflictsHelp')}</Muted>
            )}
            <EvidenceDiff diff={diff} onState={onState} />
          </Fragment>
        ))}
      </LineComments.Provider>
      {comparisons.length > 0 && (
        <h4 style={HEADING}>{t('gate.evidence.fullDiff')}</h4>
      )}
      {diffs
        .filter(diff => !comparisons.some(one => one.diff === diff))
        .map(diff => (
          <EvidenceDiff
            key={getArtifactKey(diff)}
            diff={diff}
            bound={findBound(diff)}
            onState={onState}
          />
        ))}
    </>
  );
};
