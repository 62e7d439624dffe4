import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

interface StsOptions {
  host: string;
  accessKey: string;
  secretKey: string;
  isTrusted(token: string): boolean;
}

/** Stands in for STS (POST) and the Pod Identity agent (GET). The test stores know no sessions, so it issues their static keys. */
export async function openSts({
  host,
  accessKey,
  secretKey,
  isTrusted,
}: StsOptions) {
  const calls: Array<{ role: string | null; userAgent?: string }> = [];
  const server = createServer(async (request, response) => {
    const form = new URLSearchParams(await text(request));
    const { authorization = '', 'user-agent': userAgent } = request.headers;
    calls.push({ role: form.get('RoleArn'), userAgent });
    const expiration = new Date(Date.now() + 3_600_000).toISOString();
    if (!isTrusted(form.get('WebIdentityToken') ?? authorization)) {
      response
        .writeHead(403)
        .end(
          '<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not trusted</Message></Error></ErrorResponse>',
        );
    } else if (request.method === 'GET') {
      response.end(
        JSON.stringify({
          AccessKeyId: accessKey,
          SecretAccessKey: secretKey,
          Token: '',
          Expiration: expiration,
        }),
      );
    } else {
      response.end(`<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>${accessKey}</AccessKeyId><SecretAccessKey>${secretKey}</SecretAccessKey>
        <SessionToken></SessionToken><Expiration>${expiration}</Expiration>
      </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`);
    }
  });
  await once(server.listen(0, host), 'listening');
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}`,
    calls,
    close: () => server.close().closeAllConnections(),
  };
}
