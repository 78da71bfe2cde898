// The deployments of a stack, with the leader's verdicts.
import { html } from '../lib/preact.js';
import { counted, words } from '../ui/format.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending } from '../ui/page.js';
import { Notice, State } from '../ui/state.js';
import { Text, Time, tags } from '../ui/text.js';

/** A stream would follow one deployment, and miss the next. */
const PERIOD_MILLIS = 2000;
const LIST_MILLIS = 5000;

/** @type {Record<string, import('../ui/state.js').Tone>} */
const TONES = {
  WAITING: 'warn',
  SUCCEEDED: 'good',
  FAILED: 'bad',
  ROLLING_BACK: 'warn',
  ROLLED_BACK: 'warn',
  ROLLBACK_FAILED: 'bad',
  SUPERSEDED: 'idle',
};

/** @param {{stack: string}} props */
export function StackDeployments({ stack }) {
  const { data, error } = useCall('Deployments/ListDeployments', { stack }, undefined, PERIOD_MILLIS);
  if (!data && error?.code !== 'UNIMPLEMENTED') return html`<${Pending} error=${error} />`;
  if (!data?.deployments.length)
    return html`<${Empty} title="No deployments yet">Managers record them from Osmia 1.2 on.<//>`;
  return html`
    <ol class="stack" aria-label="Deployments">
      ${data.deployments.toReversed().map((each) => html`<li key=${each.id}><${Deployment} deployment=${each} /></li>`)}
    </ol>`;
}

/** @param {string} stack */
export const useLastDeployment = (stack) =>
  useCall('Deployments/GetDeployment', { stack }, undefined, PERIOD_MILLIS).data;

/** The last deployment of each stack, by its name. */
export function useLastDeployments() {
  const { data } = useCall('Deployments/ListDeployments', {}, undefined, LIST_MILLIS);
  return new Map(data?.deployments.map((each) => [each.stack, each]));
}

/** @param {{state: string}} props */
export const DeploymentState = ({ state }) => html`<${State} tone=${TONES[state] ?? 'busy'}>${words(state)}<//>`;

/** @param {{deployment: Wire.Deployment}} props */
export function Deployment({
  deployment: { state, source, submitted, author, failure, reason, changes, warnings, mounts },
}) {
  return html`
    <div class="card stack">
      <div class="row">
        <${DeploymentState} state=${state} />
        <strong class="clip"><${Text} value=${source} /></strong>
        <span class="muted"><${Time} value=${submitted} /> by <${Text} value=${author} /></span>
      </div>
      ${failure && html`<${Notice} tone="warn"><${Text} value=${failure.reason} limit=${1000} /><//>`}
      ${reason && html`<p><${Text} value=${reason} limit=${1000} /></p>`}
      ${tags(changes.map(({ name, action }) => `${name}: ${words(action)}`))}
      <${Lines} title=${counted(warnings.length, 'warning')} lines=${warnings} />
      <${Lines} title="Mounts" lines=${mounts} />
    </div>`;
}

/** @param {{title: string, lines: string[]}} props */
const Lines = ({ title, lines }) =>
  lines.length > 0 &&
  html`
    <details>
      <summary>${title}</summary>
      <div class="stack">${lines.map((line) => html`<p><${Text} value=${line} limit=${1000} /></p>`)}</div>
    </details>`;
