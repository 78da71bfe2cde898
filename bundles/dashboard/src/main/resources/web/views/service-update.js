// The progress of an update or a rollback, wave by wave.
import { html } from '../lib/preact.js';
import { count, number, words } from '../ui/format.js';
import { Meter } from '../ui/meter.js';
import { Section } from '../ui/page.js';
import { UPDATES } from '../ui/service-table.js';
import { Text, Time } from '../ui/text.js';

/** @typedef {{parallelism: string, order: string, failureAction: string, delay?: string}} UpdateConfig */

const MOST_CELLS = 120;

/** @param {UpdateConfig} config */
export const updateSettings = (config) => [
  number(config.parallelism) ? `${count(config.parallelism)} at a time` : 'all at once',
  words(config.order),
  Number.parseFloat(config.delay ?? '0') && `${config.delay} apart`,
  `${words(config.failureAction)} on failure`,
].filter(Boolean).join(', ');

/** @param {{service: import('../ui/overview.js').ServiceSummary, spec: {update?: UpdateConfig, rollback?: UpdateConfig}}} props */
export function Update({ service, spec }) {
  const { updateStatus: status, desired, tasks, outdated } = service;
  if (!status || !UPDATES[status.state]) return null;
  const rollback = status.state.startsWith('ROLLBACK');
  const size = Math.max(1, number((rollback ? spec.rollback : spec.update)?.parallelism ?? 1) || desired);
  const fresh = (/** @type {keyof typeof tasks} */ state) => tasks[state] - (outdated?.[state] ?? 0);
  const [done, failed, starting] = [Math.min(desired, fresh('running')), fresh('failed'), fresh('starting') + fresh('waiting')];
  /** @type {[state: string, tone: string, text: string, tasks: number][]} */
  const parts = [
    ['running', 'good', 'replaced', done],
    ['failed', 'bad', 'failed', failed],
    ['starting', 'busy', 'starting', starting],
    ['former', 'idle', 'to replace', Math.max(0, desired - done - failed - starting)],
  ];
  const waves = Math.ceil(desired / size);
  const wave = Math.min(waves, Math.floor(done / size) + 1);
  const cells = desired > MOST_CELLS ? [] : parts.flatMap(([state, tone, , slots]) => Array(slots).fill(`${state} ${tone}`)).slice(0, desired);
  return html`
    <${Section} title="${rollback ? 'Rollback' : 'Update'}: wave ${count(wave)} of ${count(waves)}"
      tools=${html`<span class="muted">started <${Time} value=${status.startedAt} /></span>`}>
      <div class="update card stack">
        ${cells.length ? html`
          <ol class="waves" aria-hidden="true">
            ${Array.from({ length: waves }, (_, index) => html`
              <li class=${index + 1 === wave ? 'current' : ''}>
                <div class="cells">${cells.slice(index * size, (index + 1) * size).map((cell) => html`<span class="cell ${cell}" />`)}</div>
                ${index + 1}
              </li>`)}
          </ol>` : html`<${Meter} whole=${desired} parts=${parts.slice(0, -1).map(([, tone, , slots]) => [slots, tone])} />`}
        <ul class="legend row">
          ${parts.map(([state, tone, text, slots]) => html`<li><span class="cell ${state} ${tone}" />${count(slots)} ${text}</li>`)}
          <li class="muted"><${Text} value=${status.message} /></li>
        </ul>
      </div>
    <//>`;
}
