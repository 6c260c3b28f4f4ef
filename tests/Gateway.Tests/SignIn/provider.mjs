// An OpenID Connect provider on loopback that logs in whoever the login_hint names: node provider.mjs PORT KEY-ID PRIVATE-KEY-PEM
import { createPrivateKey } from 'node:crypto';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, kid, pem] = process.argv.slice(2);
const provider = new Provider(`http://127.0.0.1:${port}`, {
  jwks: { keys: [{ ...createPrivateKey(pem).export({ format: 'jwk' }), kid }] },
  features: { devInteractions: { enabled: false } },
  clients: ['game', 'other-game'].map(id => ({ client_id: id, token_endpoint_auth_method: 'none', redirect_uris: [`http://127.0.0.1:${port}/done`] })),
});
const serve = provider.callback();

createServer(async (request, response) => {
  if (!request.url.startsWith('/interaction/')) return serve(request, response);

  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId: params.login_hint, clientId: params.client_id });
  grant.addOIDCScope('openid');
  await provider.interactionFinished(request, response, { login: { accountId: params.login_hint }, consent: { grantId: await grant.save() } });
}).listen(Number(port), '127.0.0.1', () => console.log('Listening.'));
