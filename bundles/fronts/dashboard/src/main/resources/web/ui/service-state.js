import { html } from '../lib/preact.js';
import { count } from './format.js';
import { Meter } from './meter.js';
import { active, isJob } from './overview.js';
import { State } from './state.js';

/** @typedef {import('./overview.js').ServiceSummary} ServiceSummary */
/** @typedef {[import('./state.js').Tone, string]} Condition */

/** The states of an update that has not ended. @type {Record<string, Condition | undefined>} */
const UPDATES = {
  UPDATING: ['busy', 'updating'],
  ROLLBACK_STARTED: ['busy', 'rolling back'],
  PAUSED: ['bad', 'update paused'],
  ROLLBACK_PAUSED: ['bad', 'rollback paused'],
};

/** @param {ServiceSummary} service */
export const isUpdating = (service) => Boolean(UPDATES[service.updateStatus?.state ?? '']);

/** @param {ServiceSummary} service */
export const awaitsPromotion = (service) => service.updateCode === 'PROMOTABLE';
/** @param {ServiceSummary} service */
export const isUnpromoted = (service) => service.updateCode === 'STAGING' || awaitsPromotion(service);
/** @param {ServiceSummary} service */
export const isRebalancing = (service) => service.updateCode === 'REBALANCING';

/** @param {ServiceSummary} service @returns {Condition} */
export function condition(service) {
  const { tasks, desired } = service;
  const update = UPDATES[service.updateStatus?.state ?? ''];
  if (awaitsPromotion(service)) return ['warn', 'to be promoted'];
  if (isRebalancing(service)) return ['busy', 'rebalancing'];
  if (update) return update;
  if (tasks.failed) return ['bad', 'failing'];
  if (tasks.waiting) return ['warn', 'waiting'];
  if (tasks.starting) return ['busy', 'starting'];
  if (isJob(service))
    return active(tasks) ? ['busy', 'running'] : tasks.completed ? ['good', 'completed'] : ['idle', 'idle'];
  if (tasks.running < desired) return ['warn', 'short of tasks'];
  return desired ? ['good', 'running'] : ['idle', 'no tasks'];
}

/** @param {{service: ServiceSummary}} props */
export function ServiceState({ service }) {
  const [tone, text] = condition(service);
  return html`<${State} tone=${tone}>${text}<//>`;
}

/** @param {{service: ServiceSummary}} props */
export function ServiceProgress({ service }) {
  const { tasks, desired } = service;
  const done = isJob(service) ? tasks.completed : tasks.running;
  const busy = tasks.starting + (isJob(service) ? tasks.running : 0);
  return html`
    <div class="progress">
      <span>${count(done)} <span class="muted">of ${count(desired)}</span></span>
      <${Meter} whole=${desired} parts=${[[done, 'good'], [busy, 'busy'], [tasks.waiting, 'warn'], [tasks.failed, 'bad']]} />
    </div>`;
}
