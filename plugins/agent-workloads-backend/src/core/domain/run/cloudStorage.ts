/** Where Google Cloud Storage serves its S3 API. */
export const CLOUD_STORAGE_URL = 'https://storage.googleapis.com';

/** The global host, a regional one such as `storage.eu.rep.googleapis.com`, or one of Private Service Connect. */
const HOST =
  /^(storage(\.[-\w]+\.rep|-\w+\.p)?|[-\w]+-storage)\.googleapis\.com$/;

export function isCloudStorage(url: string | undefined): boolean {
  return HOST.test(URL.parse(url ?? '')?.hostname ?? '');
}
