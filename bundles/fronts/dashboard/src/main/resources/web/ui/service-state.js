import { html } from '../lib/preact.js';
import { count, counted } from './format.js';
import { Meter } from './meter.js';
import { byCondition, isJob } from './overview.js';
import { State } from './state.js';

/** The tones of the manager's words; all others are warnings. @type {Record<string, import('./state.js').Tone | undefined>} */
const TONES = {
  running: 'good',
  completed: 'good',
  idle: 'idle',
  starting: 'busy',
  updating: 'busy',
  rebalancing: 'busy',
  'rolling-back': 'busy',
  paused: 'bad',
  blocked: 'bad',
  failed: 'bad',
  failing: 'bad',
  lost: 'bad',
};

/** @param {Wire.ServiceSummary} service */
const urgency = (service) => ['idle', 'good', 'busy', 'warn', 'bad'].indexOf(TONES[service.state] ?? 'warn');

/** The service whose state stands for all of them. @param {Wire.ServiceSummary[]} services */
export const mostUrgent = (services) =>
  services.toSorted((a, b) => urgency(b) - urgency(a) || Number(isJob(a)) - Number(isJob(b)))[0];

/** @param {Wire.ServiceSummary} service */
export const isUpdating = (service) =>
  ['UPDATING', 'ROLLBACK_STARTED', 'PAUSED', 'ROLLBACK_PAUSED'].includes(service.updateStatus?.state ?? '');

/** @param {Wire.ServiceSummary} service */
export const awaitsPromotion = (service) => service.updateCode === 'PROMOTABLE';
/** @param {Wire.ServiceSummary} service */
export const isUnpromoted = (service) => service.updateCode === 'STAGING' || awaitsPromotion(service);
/** @param {Wire.ServiceSummary} service */
export const isRebalancing = (service) => service.updateCode === 'REBALANCING';

/** @param {{service: Wire.ServiceSummary}} props */
export function ServiceState({ service }) {
  return html`<${State} tone=${TONES[service.state] ?? 'warn'}>${service.state}<//>`;
}

/** @param {{service: Wire.ServiceSummary}} props */
export function ServiceProgress({ service }) {
  const { tasks, desired } = service;
  const { waiting, starting, unready, running } = byCondition(tasks);
  const done = isJob(service) ? tasks.completed : running;
  const busy = starting + (isJob(service) ? running : 0);
  return html`
    <div class="progress">
      <span>${count(done)} <span class="muted">of ${count(desired)}</span></span>
      <${Meter} whole=${desired} parts=${[[done, 'good'], [busy, 'busy'], [waiting + unready, 'warn'], [tasks.failed, 'bad']]} />
    </div>`;
}

/** @param {{service: Wire.ServiceSummary}} props */
export const ReadyTasks = ({ service: { ready, desired } }) =>
  html`<${State} tone=${ready >= desired ? 'good' : ready ? 'warn' : 'bad'}>${count(ready)} of ${counted(desired, 'task')}<//>`;

/** @param {{service: Wire.ServiceSummary}} props */
export const Roles = ({ service }) => html`
  <div class="row">
    ${Object.entries(service.roles)
      .sort()
      .map(([role, tasks]) => html`<${State} tone=${tasks ? 'good' : 'warn'}>${role}: ${counted(tasks, 'task')}<//>`)}
  </div>`;
