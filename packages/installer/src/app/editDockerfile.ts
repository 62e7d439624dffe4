export const DOCKERFILE = 'packages/backend/Dockerfile';

const COPY_VENDOR = 'COPY --chown=node:node vendor ./vendor';
const copiesVendor = (dockerfile: string) =>
  /^COPY (.* )?(\.\/)?vendor\/? /m.test(dockerfile);

/** Each stage of an image that installs the packages needs the tarballs before. */
export const withVendorInImage = (text: string): string =>
  copiesVendor(text)
    ? text
    : text.replace(/^COPY .*backstage\.json.*\n/gm, `$&${COPY_VENDOR}\n`);

export const withoutVendorInImage = (text: string): string =>
  text.replaceAll(`${COPY_VENDOR}\n`, '');

/** What is left to do if the backend's Dockerfile is missing, or has no known place for the tarballs. */
export const describeMissingVendor = (dockerfile: string): string[] =>
  copiesVendor(dockerfile)
    ? []
    : [
        `If you build an image, add this line to your Dockerfile, in each stage that installs packages: ${COPY_VENDOR}`,
      ];
