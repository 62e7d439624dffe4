import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { INVISIBLE } from '../../shared/format/characters';
import type { DiffFile, DiffLine } from './parseDiff';

/** Files that CI services run, often with the repository's secrets. */
const CI_PATHS = [
  /(^|\/)\.(github|gitea|forgejo)\/(workflows|actions)(\/|$)/i,
  /(^|\/)\.(circleci|buildkite|tekton|teamcity|semaphore|woodpecker|azure-?pipelines|azuredevops|gitlab-ci|gitlab\/ci|ci)(\/|$)/i,
  /(^|[/.])(jenkinsfile[^/]*|(gitlab-ci|azure-pipelines|bitbucket-pipelines|cloudbuild|buildspec)[^/]*\.(ya?ml|json))$/i,
  /(^|\/)\.?(travis|drone|woodpecker|appveyor|cirrus|action)\.(ya?ml|star|jsonnet)$/i,
];

const getPaths = ({ oldPath = '', newPath = '' }: DiffFile) => [
  oldPath,
  newPath,
];
const hasMode = (file: DiffFile, mode: string) =>
  file.oldMode === mode || file.newMode === mode;

/** The content of a file's added or removed lines. */
export const getLines = (file: DiffFile, kind: DiffLine['kind']): string[] =>
  file.lines.filter(line => line.kind === kind).map(l => l.text.slice(1));

const CHECKS = {
  ci: file => getPaths(file).some(path => CI_PATHS.some(ci => ci.test(path))),
  codeOwners: file => getPaths(file).some(p => /(^|\/)CODEOWNERS$/i.test(p)),
  symlink: file => hasMode(file, '120000'),
  submodule: file => hasMode(file, '160000'),
  binary: file => file.isBinary === true,
  executable: file =>
    hasMode(file, '100755') && file.oldMode !== (file.newMode ?? file.oldMode),
  invisible: file =>
    getLines(file, 'added')
      .map(text => text.replace(/\r$/, ''))
      .concat(getPaths(file))
      .some(text => INVISIBLE.test(text)),
  lineEndings: file => {
    const removed = new Set(getLines(file, 'removed'));
    return getLines(file, 'added').some(text =>
      removed.has(text.endsWith('\r') ? text.slice(0, -1) : `${text}\r`),
    );
  },
} satisfies Record<string, (file: DiffFile) => boolean>;

const MARKS = ['outsideFolder', 'otherComponent'] as const;
const CHECKED = Object.keys(CHECKS) as Array<keyof typeof CHECKS>;

export type Flag = keyof typeof CHECKS | (typeof MARKS)[number];
export const FLAGS: Flag[] = [...MARKS, ...CHECKED];

/** What an action says about the paths in its diff. */
export type MarkedPaths = NonNullable<ProposedAction['evidence']>['paths'];

/** What a reviewer could overlook about a file, although it matters. */
export const findFlags = (file: DiffFile, marked?: MarkedPaths): Flag[] => [
  ...MARKS.filter(mark => marked?.[mark]?.includes(file.newPath ?? '')),
  ...CHECKED.filter(flag => CHECKS[flag](file)),
];
