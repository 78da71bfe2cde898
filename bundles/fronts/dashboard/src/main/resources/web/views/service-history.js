// The revisions of a service, each with its differences from the one before.
import { RestoreAction } from '../actions/service.js';
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { Changes, differences } from '../ui/changes.js';
import { useAnswer, useCall } from '../ui/live.js';
import { Pending } from '../ui/page.js';
import { Text, Time } from '../ui/text.js';
import { isAutomaticRollback } from './stack-deployments.js';

/** The author of a rollback by the failure action of an update. */
const AUTOMATIC = 'automatic rollback';

/** @param {{service: Wire.ServiceSummary}} props */
export function History({ service }) {
  const { data, error } = useCall('Revisions/ListRevisions', { serviceId: service.id }, service.version);
  const byDeployments = useDeploymentRollbacks(service);
  if (!data) return html`<${Pending} error=${error} />`;
  /** @type {Wire.ServiceRevision[]} */
  const revisions = data.revisions.toReversed();
  return html`
    <ol class="stack" aria-label="Revisions">
      ${revisions.map(
        (revision, index) => html`
          <li key=${revision.number} class="revision card stack">
            <div class="row">
              <h2>Revision ${revision.number}</h2>
              ${index === 0 && html`<span class="badge good">current</span>`}
              ${(revision.author === AUTOMATIC || byDeployments(revision, revisions[index + 1])) && html`<span class="badge warn">${AUTOMATIC}</span>`}
              <span class="muted">
                <${Time} value=${revision.time} />${revision.author && revision.author !== AUTOMATIC && html` by <${Text} value=${revision.author} />`}
              </span>
              ${index > 0 && revision.spec && html`<${RestoreAction} service=${service} number=${revision.number} spec=${revision.spec} />`}
            </div>
            <${Difference} revision=${revision} former=${revisions[index + 1]} />
          </li>`,
      )}
    </ol>`;
}

/**
 * The rollback of a failed deployment has the deployment's author, so only the history of the stack identifies it.
 * @param {Wire.ServiceSummary} service @returns {(revision: Wire.ServiceRevision, former?: Wire.ServiceRevision) => boolean}
 */
function useDeploymentRollbacks({ stack, name, version }) {
  const list = async () => (stack ? (await call('Revisions/ListStackRevisions', { stack })).revisions : []);
  const revisions = useAnswer(list, [stack, version]).data ?? [];
  return (revision, former) => {
    const containing = revisions.find(({ time }) => Date.parse(time) >= Date.parse(revision.time));
    const change = containing?.changes.find((each) => each.service === name);
    const isSameChange = change?.after === revision.checksum && change?.before === former?.checksum;
    return Boolean(containing && isSameChange && isAutomaticRollback(containing));
  };
}

/** @param {{revision: Wire.ServiceRevision, former?: Wire.ServiceRevision}} props */
export function Difference({ revision, former }) {
  if (!former)
    return html`<p class="muted">${revision.number === '1' ? 'The service was created.' : 'Earlier revisions are not kept.'}</p>`;
  if (!revision.spec || !former.spec)
    return html`<p class="muted">The differences cannot be shown, because one of the revisions was too large to store.</p>`;
  // Scaling makes no revision, so a difference of the replicas does not belong to this one.
  const fields = differences(former.spec, { ...revision.spec, replicated: former.spec.replicated });
  // The names of secrets and configs say more than their ids.
  const shown = fields.filter(({ path }) => !/]\.(secret|config)Id$/.test(path));
  return fields.length
    ? html`<${Changes} fields=${shown.length ? shown : fields} />`
    : html`<p class="muted">No setting has changed.</p>`;
}
