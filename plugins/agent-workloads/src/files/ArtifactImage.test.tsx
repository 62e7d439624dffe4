import { screen } from '@testing-library/react';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';

import { artifactsOf, WAITING } from '../../dev/examples';
import { agentWorkloadsApiRef } from '../api';
import { listImages } from './artifacts';
import { ArtifactImage } from './ArtifactImage';

describe('ArtifactImage', () => {
  it('offers a picture that is too large as a download, and does not fetch it', async () => {
    const readArtifact = jest.fn();
    const workload = { cluster: 'c', namespace: 'n', name: 'w' };
    const [image] = listImages(
      artifactsOf(WAITING).map(file => ({ ...file, workload, attempt: 1 })),
    );
    if (!image) {
      throw new Error('The fixtures have no picture');
    }
    await renderInTestApp(
      <TestApiProvider apis={[[agentWorkloadsApiRef, { readArtifact }]]}>
        <ArtifactImage
          artifact={{ ...image, bytes: 17 * 1024 * 1024 }}
          alt="A shop"
        />
      </TestApiProvider>,
    );
    expect(screen.getByText(/^It is larger than 16 MiB/)).toBeInTheDocument();
    expect(
      screen.getByRole('button', { name: /^Download/ }),
    ).toBeInTheDocument();
    expect(readArtifact).not.toHaveBeenCalled();
  });
});
