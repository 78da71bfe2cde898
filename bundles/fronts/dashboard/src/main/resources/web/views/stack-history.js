import { RestoreStack } from '../actions/stack.js';
import { html } from '../lib/preact.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending } from '../ui/page.js';
import { href } from '../ui/route.js';
import { Text, Time } from '../ui/text.js';
import { Deployment, isAutomaticRollback, Notes, useDeployments, Verdict } from './stack-deployments.js';

/** @param {{stack: string, services: Wire.ServiceSummary[]}} props */
export function StackHistory({ stack, services }) {
  const { data, error } = useCall(
    'Revisions/ListStackRevisions',
    { stack },
    services.map((each) => each.version).join(),
  );
  const deployments = useDeployments(stack);
  if (!data) return html`<${Pending} error=${error} />`;
  const { revisions } = data;
  const entries = revisions.map((revision) => ({
    time: revision.time,
    item: html`<${Revision} key=${revision.number} stack=${stack} services=${services} revision=${revision} current=${revision === revisions.at(-1)}
      deployment=${deployments.find(({ id }) => id === revision.deployment)} />`,
  }));
  // A deployment that has written nothing has no revision.
  for (const deployment of deployments.filter(({ id }) => !revisions.some((revision) => revision.deployment === id))) {
    const later = entries.findIndex(({ time }) => Date.parse(time) > Date.parse(deployment.submitted));
    const item = html`<li key=${deployment.id}><${Deployment} deployment=${deployment} /></li>`;
    entries.splice(later < 0 ? entries.length : later, 0, { time: deployment.submitted, item });
  }
  if (!entries.length) return html`<${Empty} title="No revisions yet">The history begins with the next deployment.<//>`;
  return html`<ol class="stack" aria-label="Revisions">${entries.toReversed().map(({ item }) => item)}</ol>`;
}

/** @param {{stack: string, services: Wire.ServiceSummary[], revision: Wire.StackRevision, current: boolean, deployment?: Wire.Deployment}} props */
const Revision = ({
  stack,
  services,
  revision: { number, time, author, failed, changes, deployment: deploymentId },
  current,
  deployment,
}) => html`
  <li class="revision card stack">
    <div class="row">
      <h2>Revision ${number}</h2>
      ${current ? html`<span class="badge good">current</span>` : failed && html`<span class="badge bad">failed</span>`}
      ${isAutomaticRollback({ deployment: deploymentId }) && html`<span class="badge warn">automatic rollback</span>`}
      ${deployment && html`<${Verdict} deployment=${deployment} />`}
      <span class="muted"><${Time} value=${time} />${author && html` by <${Text} value=${author} />`}</span>
      ${!current && html`<${RestoreStack} stack=${stack} revision=${number} />`}
    </div>
    <ul class="tags">${changes.map((change) => html`<${Change} change=${change} services=${services} />`)}</ul>
    ${deployment && html`<${Notes} deployment=${deployment} />`}
  </li>`;

/** @param {{change: Wire.StackServiceChange, services: Wire.ServiceSummary[]}} props */
function Change({ change: { service, before, after }, services }) {
  const id = services.find((each) => each.name === service)?.id;
  const name = html`<${Text} value=${service} />`;
  const action = before === undefined ? 'created' : after === undefined ? 'removed' : 'updated';
  return html`<li class="tag">${id ? html`<a href=${href('services', id, 'history')}>${name}</a>` : name} ${action}</li>`;
}
