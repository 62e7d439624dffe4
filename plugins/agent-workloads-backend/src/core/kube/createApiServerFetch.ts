import { KubeApiError } from './errors';
import type { KubeHttp } from './KubeHttp';

/**
 * Sends requests to the API server and returns error responses too. Rejects if it is unreachable.
 */
export function createApiServerFetch(http: Pick<KubeHttp, 'request'>) {
  return async (method: 'GET' | 'POST', path: string, body?: object) => {
    const [pathname = '', query = ''] = path.split('?');
    try {
      const response = await http.request<object>({
        method,
        path: pathname,
        query: Object.fromEntries(new URLSearchParams(query)),
        body,
      });
      return { status: 200, body: response };
    } catch (error) {
      if (!(error instanceof KubeApiError)) throw error;
      return { status: error.statusCode, body: { message: error.message } };
    }
  };
}
