import { createContext, useContext } from 'react';
import { useLinks } from '../shared/hooks/useLinks';
import { type Artifact, getArtifactKey, resolveArtifact } from './artifacts';

/** A report, and the stored files that its links and pictures can mean. */
export type ReportFiles = {
  report: Artifact;
  artifacts: readonly Artifact[];
};

export const ReportContext = createContext<ReportFiles | undefined>(undefined);

/** The stored file that a link in a report means, and the page that shows it. */
export function useReportFile(
  link: string,
): { file: Artifact; page: string } | undefined {
  const links = useLinks();
  const files = useContext(ReportContext);
  const file = files && resolveArtifact(link, files.artifacts, files.report);
  if (!file) return undefined;
  const { workload, attempt } = file;
  const query = { artifact: getArtifactKey(file), attempt };
  return { file, page: links.workload(workload, 'artifacts', query) };
}
