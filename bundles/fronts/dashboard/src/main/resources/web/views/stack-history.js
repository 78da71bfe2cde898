import { RestoreStack } from '../actions/stack.js';
import { html } from '../lib/preact.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending } from '../ui/page.js';
import { href } from '../ui/route.js';
import { Text, Time } from '../ui/text.js';

/** @param {{stack: string, services: Wire.ServiceSummary[]}} props */
export function StackHistory({ stack, services }) {
  const { data, error } = useCall(
    'Revisions/ListStackRevisions',
    { stack },
    services.map((each) => each.version).join(),
  );
  if (!data) return html`<${Pending} error=${error} />`;
  const revisions = data.revisions.toReversed();
  if (!revisions.length)
    return html`<${Empty} title="No revisions yet">The history begins with the next deployment.<//>`;
  return html`
    <ol class="stack" aria-label="Revisions">
      ${revisions.map(
        ({ number, time, author, failed, changes }, index) => html`
          <li key=${number} class="revision card stack">
            <div class="row">
              <h2>Revision ${number}</h2>
              ${index === 0 ? html`<span class="badge good">current</span>` : failed && html`<span class="badge bad">failed</span>`}
              <span class="muted"><${Time} value=${time} />${author && html` by <${Text} value=${author} />`}</span>
              ${index > 0 && html`<${RestoreStack} stack=${stack} revision=${number} />`}
            </div>
            <ul class="tags">${changes.map((change) => html`<${Change} change=${change} services=${services} />`)}</ul>
          </li>`,
      )}
    </ol>`;
}

/** @param {{change: Wire.StackServiceChange, services: Wire.ServiceSummary[]}} props */
function Change({ change: { service, before, after }, services }) {
  const id = services.find((each) => each.name === service)?.id;
  const name = html`<${Text} value=${service} />`;
  const action = before === undefined ? 'created' : after === undefined ? 'removed' : 'updated';
  return html`<li class="tag">${id ? html`<a href=${href('services', id, 'history')}>${name}</a>` : name} ${action}</li>`;
}
