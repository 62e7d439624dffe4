import { ServiceUnavailableError } from '@backstage/errors';
import { KubeApiError, type KubeStatus } from '../../../core/kube/errors';
import {
  tryKubeCall,
  tryKubeCallAfterWrite,
  toKubeFailure,
} from './kubeFailures';

const answer = (statusCode: number, status: KubeStatus) =>
  new KubeApiError({ statusCode, status });

it.each<[string, KubeApiError, RegExp]>([
  [
    'an account that is not known',
    answer(401, { message: 'Unauthorized' }),
    /token may have expired.*provisioner/,
  ],
  [
    'a right that is missing',
    answer(403, {
      message:
        'secrets is forbidden: User "x" cannot create resource "secrets" in API group "" in the namespace "team-a"',
    }),
    /gives it the ClusterRole agent-workloads-provisioner-environment/,
  ],
  [
    'a quota',
    answer(403, {
      message:
        'pods "a" is forbidden: exceeded quota: compute, requested: cpu=2',
    }),
    /Increase the quota, or request less/,
  ],
  [
    'the Pod Security level',
    answer(403, {
      message:
        'pods "a" is forbidden: violates PodSecurity "restricted:latest": privileged',
    }),
    /The Pod Security Standard of the namespace does not allow this/,
  ],
  [
    'an admission policy',
    answer(403, { message: 'ValidatingAdmissionPolicy x denied request: no' }),
    /^The cluster does not allow this: .*no$/,
  ],
  [
    'what is gone',
    answer(404, { message: 'namespaces "x" not found' }),
    /not found/,
  ],
  [
    'a race',
    answer(409, { message: 'the object has been modified' }),
    /at the same time.*Try again/,
  ],
  [
    'a field that is wrong',
    answer(422, {
      message: 'it is invalid',
      details: {
        causes: [{ field: 'spec.replicas', message: 'must be a number' }],
      },
    }),
    /it is invalid; spec\.replicas: must be a number/,
  ],
  [
    'a field that the schema does not know, which the API server calls an internal error',
    answer(500, {
      message:
        'failed to create typed patch object (team-a/x; apps/v1, Kind=Deployment): .spec.replica: field not declared in schema',
    }),
    /^The manifest does not match .*: \.spec\.replica: field not declared in schema\. Correct or remove/,
  ],
  [
    'several fields of a wrong type',
    answer(500, {
      message:
        'failed to create typed patch object (team-a/x; /v1, Kind=Service): errors:\n  .spec.ports: expected list, got &{web}\n  .spec.tpye: field not declared in schema',
    }),
    /kind: \.spec\.ports: expected list, got &\{web\}; \.spec\.tpye: field not declared in schema\. Correct or remove/,
  ],
  [
    'a server that is broken',
    answer(500, { message: 'etcdserver: leader changed' }),
    /can't do this now \(etcdserver: leader changed\)\. Try again/,
  ],
  [
    'a server that is busy',
    answer(503, { message: 'busy' }),
    /can't do this now \(busy\)\. Try again/,
  ],
])('says what to do about %s', (_what, error, message) => {
  expect(toKubeFailure(error).message).toMatch(message);
});

it('reports fields that belong to others, by field and manager', () => {
  const refusal = toKubeFailure(
    answer(409, {
      message: 'Apply failed with 1 conflict',
      details: {
        causes: [
          {
            reason: 'FieldManagerConflict',
            field: '.spec.replicas',
            message: 'conflict with "kubectl-scale" using apps/v1',
          },
        ],
      },
    }),
  );
  expect(refusal.conflicts).toEqual([
    { field: '.spec.replicas', manager: 'kubectl-scale' },
  ]);
  expect(refusal.message).toMatch(
    /belong to kubectl-scale, so they weren't changed/,
  );
});

it('takes a cluster that is away for an error before the first change, and for an outcome after it', async () => {
  const away = async () => {
    throw new ServiceUnavailableError('The API server does not answer');
  };
  await expect(tryKubeCall(away)).rejects.toThrow('does not answer');
  await expect(tryKubeCallAfterWrite(away)).resolves.toEqual({
    failure: {
      unreachable: true,
      message: expect.stringMatching(
        /does not answer.*unknown whether .* Try again/,
      ),
    },
  });
});

it('throws on what nobody foresaw', async () => {
  const bug = async () => {
    throw new TypeError('bug');
  };
  await expect(tryKubeCall(bug)).rejects.toThrow(TypeError);
  await expect(tryKubeCallAfterWrite(bug)).rejects.toThrow(TypeError);
});
