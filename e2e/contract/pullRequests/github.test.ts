import { expect, it } from 'vitest';
import {
  findGithubProblems,
  readGithubExample,
} from '@agent-workloads/change-steps/test/support/githubApi';
import { github } from '../engine/backend';

it.each([github.pullRequest(7), ...github.checks('abc')])(
  "GitHub's API description has the tracker's call $path, and the tracker understands its example",
  ({ path, schema }) => {
    const url = new URL(`https://api.example.test/repos/acme/shop${path}`);
    expect(findGithubProblems('GET', url)).toEqual([]);
    expect(schema.safeParse(readGithubExample(url)).error).toBeUndefined();
  },
);
