/** Whether the path of a model's URL is complete without `/v1`, like `/api/v4` or Gemini's `/v1beta/openai`. */
export function endsWithApiVersion(path: string): boolean {
  return /\/v\d+((alpha|beta)\d*)?(\/openai)?$/.test(path);
}
