/** Makes a name for Kubernetes from a title. It's empty if the title has no Latin letters or digits. */
export const slugify = (title: string): string =>
  title
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/ß/g, 'ss')
    .match(/[a-z0-9]+/g)
    ?.join('-') ?? '';
