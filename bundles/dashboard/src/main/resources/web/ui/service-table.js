import { html } from '../lib/preact.js';
import { count, imageName } from './format.js';
import { link } from './links.js';
import { Meter } from './meter.js';
import { active, isJob, portText } from './overview.js';
import { Empty } from './page.js';
import { State } from './state.js';
import { Table } from './table.js';

/** @typedef {import('./overview.js').ServiceSummary} ServiceSummary */
/** @typedef {[import('./state.js').Tone, string]} Condition */

/** The states of an update that has not ended. @type {Record<string, Condition | undefined>} */
export const UPDATES = {
  UPDATING: ['busy', 'updating'],
  ROLLBACK_STARTED: ['busy', 'rolling back'],
  PAUSED: ['bad', 'update paused'],
  ROLLBACK_PAUSED: ['bad', 'rollback paused'],
};

/** @param {ServiceSummary} service @returns {Condition} */
export function condition(service) {
  const { tasks, desired } = service;
  const update = UPDATES[service.updateStatus?.state ?? ''];
  if (update) return update;
  if (tasks.failed) return ['bad', 'failing'];
  if (tasks.waiting) return ['warn', 'waiting'];
  if (tasks.starting) return ['busy', 'starting'];
  if (isJob(service)) return active(tasks) ? ['busy', 'running'] : tasks.completed ? ['good', 'completed'] : ['idle', 'idle'];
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

/** @type {import('./table.js').Column<ServiceSummary>[]} */
const COLUMNS = [
  { name: 'Service', cell: (service) => link('service', service.id, service.name) },
  { name: 'State', width: '8.75rem', cell: (service) => html`<${ServiceState} service=${service} />` },
  { name: 'Tasks', width: '18%', cell: (service) => html`<${ServiceProgress} service=${service} />` },
  { name: 'Stack', from: 'medium', width: '11%', cell: (service) => service.stack && link('stack', service.stack, service.stack) },
  { name: 'Mode', from: 'wide', width: '7.5rem', cell: (service) => service.mode.replace('-', ' ') },
  { name: 'Image', from: 'medium', cell: (service) => imageName(service.image) },
  { name: 'Ports', from: 'wide', width: '11%', cell: (service) => service.ports.map(portText).join(', ') },
];

/** @param {{services: ServiceSummary[], inStack?: boolean}} props */
export function ServiceTable({ services, inStack }) {
  const stacks = !inStack && services.some((service) => service.stack);
  return html`<${Table} label="Services" rows=${services} columns=${COLUMNS.filter((column) => stacks || column.name !== 'Stack')} />`;
}

export const NoServices = () => html`
  <${Empty} title="No services yet" command="osmia service create --name web --replicas 3 --publish 8080:80 nginx">
    Create one, and it appears here.
  <//>`;
