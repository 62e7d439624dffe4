import type { CapturesFile } from '../model/captures';

const MAX_IMAGES = 6;
const MAX_IMAGE_BYTES = 1_500_000;
const MAX_TOTAL_BYTES = 6_000_000;

export interface Screenshot {
  file: string;
  /** The requested URL of its page. */
  url: string;
  png: Buffer;
}

/** Screenshots for the model: the first view of each page. Their number and size fit into one request. */
export async function chooseImages(
  read: (file: string) => Promise<Buffer>,
  { captures }: CapturesFile,
): Promise<Screenshot[]> {
  const images: Screenshot[] = [];
  let total = 0;
  for (const { url, viewport } of captures) {
    if (!viewport) {
      continue;
    }
    const image = await read(viewport.file);
    const fits =
      image.length <= MAX_IMAGE_BYTES &&
      total + image.length <= MAX_TOTAL_BYTES;
    if (images.length < MAX_IMAGES && fits) {
      images.push({ file: viewport.file, url, png: image });
      total += image.length;
    }
  }
  return images;
}
