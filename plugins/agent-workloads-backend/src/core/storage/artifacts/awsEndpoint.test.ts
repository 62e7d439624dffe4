import { resolveRegionalEndpoint } from './awsEndpoint';

it.each([
  [
    'https://s3.eu-central-1.amazonaws.com',
    'https://s3.us-west-2.amazonaws.com',
  ],
  ['https://s3-eu-west-1.amazonaws.com/', 'https://s3.us-west-2.amazonaws.com'],
  ['https://s3.amazonaws.com', 'https://s3.us-west-2.amazonaws.com'],
  [
    'https://s3-fips.us-east-1.amazonaws.com',
    'https://s3-fips.us-west-2.amazonaws.com',
  ],
  [undefined, undefined],
])('moves %s to the region of the bucket', (given, endpoint) => {
  expect(resolveRegionalEndpoint(given, 'us-west-2')).toEqual({
    endpoint,
    region: 'us-west-2',
  });
});

it.each([
  ['https://s3.example.com', 'us-west-2'],
  ['https://bucket.vpce-1a2b.s3.us-east-1.vpce.amazonaws.com', 'us-west-2'],
  ['https://s3.amazonaws.com', 'other.example/'],
])('keeps %s for the region %s', (endpoint, region) => {
  expect(resolveRegionalEndpoint(endpoint, region)).toBeUndefined();
});
