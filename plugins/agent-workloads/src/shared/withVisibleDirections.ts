import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';

type FetchApi = { fetch: typeof fetch };

/** Files and policies are shown and saved exactly. */
const EXACT_RESPONSE =
  /\/attempts\/\d+\/nodes\/[^/]+\/(artifacts\/|log)|\/pipelines(\/[^/]+){3}\/policy(\/confirmations|\?|$)/;
/** Pages send these values back, and mark their invisible characters where they show them. */
const EXACT_FIELDS = ['value', 'default', 'enum', 'options'];
const EXACT_MAPS = ['parameters', 'answers', 'edited', 'values'];

/** Spells out direction overrides in every text that the backend sends, so that no page can forget to. */
export function withVisibleDirections(fetchApi: FetchApi): FetchApi {
  return {
    async fetch(url, init) {
      const response = await fetchApi.fetch(url, init);
      const isJson = response.headers.get('content-type')?.includes('/json');
      if (!isJson || EXACT_RESPONSE.test(String(url))) return response;
      const text = await response.clone().text();
      if (showDirectionControls(text) === text) return response;
      const { status, statusText, headers } = response;
      const body = JSON.stringify(rewrite(JSON.parse(text)));
      return new Response(body, { status, statusText, headers });
    },
  };
}

function rewrite(value: unknown): unknown {
  if (typeof value === 'string') return showDirectionControls(value);
  if (Array.isArray(value)) return value.map(rewrite);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      const isExact =
        EXACT_FIELDS.includes(name) ||
        (EXACT_MAPS.includes(name) && !Array.isArray(field));
      return [name, isExact ? field : rewrite(field)];
    }),
  );
}
