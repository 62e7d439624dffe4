import { entityRouteRef } from '@backstage/plugin-catalog-react';
import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { aWorkload } from '../../../dev/examples';
import { likeOf } from '../../launch/launchStart';
import { linksBelow, usePolicyLink } from './useLinks';

const PLACE = { cluster: 'embedded', namespace: 'team-a' };

function PolicyLinks() {
  const policyOf = usePolicyLink();
  return (['WorkflowTemplate', 'ClusterWorkflowTemplate'] as const).map(
    kind => (
      <a
        key={kind}
        href={policyOf({ ...PLACE, pipeline: { name: 'refunds', kind } })}
      >
        {kind}
      </a>
    ),
  );
}

it('links the policy of a pipeline of one environment, and of all', async () => {
  await renderInTestApp(<PolicyLinks />, {
    mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
  });
  expect(
    screen.getAllByRole('link').map(link => link.getAttribute('href')),
  ).toEqual([
    '/catalog/default/resource/embedded.team-a.refunds/agent-policy',
    '/catalog/default/resource/embedded.team-a.cluster_refunds/agent-policy',
  ]);
});

it('tells apart archived runs of one name, also on the launch page', () => {
  const links = linksBelow('/runs');
  const live = aWorkload(0, { name: 'first', uid: 'new' });
  const archived = { ...live, uid: 'old', archived: true };
  const page = `/runs/${live.cluster}/${live.namespace}/first`;
  expect(links.workload(live)).toBe(page);
  expect(links.workload(archived)).toBe(`${page}?uid=old`);
  expect(links.gate(archived, { nodeId: 'g' })).toBe(
    `${page}/gate?uid=old&gate=g`,
  );
  const { searchParams } = new URL(links.launchAgain(archived), 'http://a');
  expect(likeOf(searchParams)).toMatchObject({ name: 'first', uid: 'old' });
});
