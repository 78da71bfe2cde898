// The deployments of a stack, with the leader's verdicts.
import { html } from '../lib/preact.js';
import { counted, words } from '../ui/format.js';
import { useCall } from '../ui/live.js';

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

/** Whether a revision of a stack rolls a failed deployment back. @param {{deployment: string}} revision */
export const isAutomaticRollback = ({ deployment }) => deployment.endsWith('.rollback');

/** @param {string} stack */
export const useDeployments = (stack) =>
  useCall('Deployments/ListDeployments', { stack }, undefined, PERIOD_MILLIS).data?.deployments ?? [];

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
export const Deployment = ({ deployment }) => html`
  <div class="card stack">
    <div class="row">
      <${Verdict} deployment=${deployment} />
      <span class="muted"><${Time} value=${deployment.submitted} /> by <${Text} value=${deployment.author} /></span>
    </div>
    ${tags(deployment.changes.map(({ name, action }) => `${name}: ${words(action)}`))}
    <${Notes} deployment=${deployment} />
  </div>`;

/** @param {{deployment: Wire.Deployment}} props */
export const Verdict = ({ deployment: { state, source } }) =>
  html`<${DeploymentState} state=${state} /><strong class="clip"><${Text} value=${source} /></strong>`;

/** @param {{deployment: Wire.Deployment}} props */
export const Notes = ({ deployment: { failure, reason, warnings, mounts } }) => html`
  ${failure && html`<${Notice} tone="warn"><${Text} value=${failure.reason} limit=${1000} /><//>`}
  ${reason && html`<p><${Text} value=${reason} limit=${1000} /></p>`}
  <${Lines} title=${counted(warnings.length, 'warning')} lines=${warnings} />
  <${Lines} title="Mounts" lines=${mounts} />`;

/** @param {{title: string, lines: string[]}} props */
const Lines = ({ title, lines }) =>
  lines.length > 0 &&
  html`
    <details>
      <summary>${title}</summary>
      <div class="stack">${lines.map((line) => html`<p><${Text} value=${line} limit=${1000} /></p>`)}</div>
    </details>`;
