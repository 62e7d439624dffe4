import { KubeApiError } from './errors';
import type { KubeHttp } from './KubeHttp';

/** Asks the API server, and also returns its refusals. Rejects if it does not answer. */
export function createApiServerFetch(http: Pick<KubeHttp, 'request'>) {
  return async (method: 'GET' | 'POST', path: string, body?: object) => {
    const [pathname = '', query = ''] = path.split('?');
    try {
      const answer = await http.request<object>({
        method,
        path: pathname,
        query: Object.fromEntries(new URLSearchParams(query)),
        body,
      });
      return { status: 200, body: answer };
    } catch (error) {
      if (!(error instanceof KubeApiError)) throw error;
      return { status: error.statusCode, body: { message: error.message } };
    }
  };
}
