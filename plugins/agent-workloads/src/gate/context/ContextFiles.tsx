import { makeStyles } from '@material-ui/core/styles';
import { ArgoLink } from '../../shared/components/ArgoLink';
import { BulletList } from '../../shared/components/BulletList';
import { Facts } from '../../shared/components/Facts';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import { FoldedText } from './FoldedText';
import type { GateContext } from './plainGate';

const EXPANDED_COUNT = 2;
const INITIAL_COUNT = 6;
const PAGE_SIZE = 50;

type ContextFile = GateContext['files'][number];

const useStyles = makeStyles(theme => ({
  text: {
    margin: theme.spacing(0.5, 0, 1),
    padding: theme.spacing(1, 1.5),
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
  },
}));

const getKey = ({ nodeId, artifact, file }: ContextFile): string =>
  [nodeId, artifact, file].join('/');

/** The text files of earlier steps. The nearest ones are open. */
export const TextFiles = ({ files }: { files: readonly ContextFile[] }) => {
  const classes = useStyles();
  const { shown, moreButton } = useShowMore(files, PAGE_SIZE, INITIAL_COUNT);
  return (
    <>
      {shown.map((file, index) => {
        const content = (
          <>
            {file.problem && <Notice severity="warning">{file.problem}</Notice>}
            <ArgoLink url={file.argoUrl} />
            <div className={classes.text}>
              <FoldedText text={file.text ?? ''} />
            </div>
          </>
        );
        return index < EXPANDED_COUNT ? (
          <div key={getKey(file)}>
            <div>
              <FileName file={file} />
            </div>
            {content}
          </div>
        ) : (
          <LazyDetails key={getKey(file)} summary={<FileName file={file} />}>
            {content}
          </LazyDetails>
        );
      })}
      {moreButton}
    </>
  );
};

/** The files that the page can't show, each with the reason. */
export const OmittedFiles = ({ files }: { files: readonly ContextFile[] }) => {
  const { shown, moreButton } = useShowMore(files, PAGE_SIZE, INITIAL_COUNT);
  return (
    <>
      <BulletList
        items={shown.map(file => (
          <>
            <FileName file={file} />
            <div>
              <Facts
                items={[
                  file.problem,
                  file.argoUrl && <ArgoLink url={file.argoUrl} />,
                ]}
              />
            </div>
          </>
        ))}
      />
      {moreButton}
    </>
  );
};

function FileName(props: { file: ContextFile }) {
  const { step, artifact, file } = props.file;
  const t = useText();
  return (
    <>
      <bdi>{file ? `${artifact}/${file}` : artifact}</bdi>{' '}
      <Muted>{t('gate.context.from', { step })}</Muted>
    </>
  );
}
