// The page without a session. A person can sign in at an issuer that the cluster trusts, as with `osmia login`.
import { post } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { Brand } from '../ui/frame.js';
import { useAnswer } from '../ui/live.js';
import { Empty, Pending } from '../ui/page.js';
import { Text } from '../ui/text.js';

/** @param {{reason: string}} props */
export function SignedOut({ reason }) {
  const name = new URLSearchParams(location.search).get('issuer') ?? '';
  const issuer = useAnswer(() => post('/api/issuer', JSON.stringify({ name })), []).data?.url;
  return html`
    <main class="signed-out">
      <${Brand} />
      ${issuer && html`<${SignIn} name=${name} host=${new URL(issuer).host} />`}
      <${Empty} title=${issuer ? 'Or get a link' : 'Sign in with a new link'} command="osmia dashboard"><${Text} value=${reason} /><//>
    </main>`;
}

/** @param {{name: string, host: string}} props */
function SignIn({ name, host }) {
  const [{ code, error }, setState] = useState(
    /** @type {{code?: {userCode: string, page: string}, error?: Error}} */ ({}),
  );
  async function signIn() {
    const code = await post('/api/issuer/code', JSON.stringify({ name }));
    setState({ code });
    const end = Date.now() + 1000 * code.lifetime;
    for (let seconds = code.interval; Date.now() < end;) {
      await new Promise((resolve) => setTimeout(resolve, 1000 * seconds));
      const answer = await post('/api/issuer/session', JSON.stringify({ name, deviceCode: code.deviceCode }));
      if (answer.key) return location.reload();
      seconds += answer.slower;
    }
    throw new Error('The code expired before it was confirmed. Sign in again.');
  }
  return html`
    <div class="card stack" aria-live="polite">
      <h1>Sign in</h1>
      ${error && html`<${Pending} error=${error} />`}
      ${
        code
          ? html`
            <p>Confirm the code <strong><${Text} value=${code.userCode} /></strong> at ${host}. This page then continues automatically.</p>
            <a href=${code.page} target="_blank" rel="noreferrer">Open ${host}</a>`
          : html`<button class="primary" onClick=${() => signIn().catch((error) => setState({ error }))}>Sign in with ${host}</button>`
      }
    </div>`;
}
