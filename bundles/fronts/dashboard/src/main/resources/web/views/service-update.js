// The progress of an update, a rollback or a rebalance.
import { html } from '../lib/preact.js';
import { count, number, words } from '../ui/format.js';
import { Meter } from '../ui/meter.js';
import { active, byCondition } from '../ui/overview.js';
import { Section } from '../ui/page.js';
import { isRebalancing, isUnpromoted, isUpdating } from '../ui/service-state.js';
import { Notice } from '../ui/state.js';
import { Text, Time } from '../ui/text.js';

/** @typedef {{shape: string, tone: string, text: string, size: number}} Part */
/** @typedef {{name: string, cells: Part[], current?: boolean}} Wave */

const MOST_CELLS = 120;

/** @param {Wire.UpdateConfig} config */
export const updateSettings = (config) =>
  [
    number(config.parallelism) ? `${count(config.parallelism)} at a time` : 'all at once',
    words(config.order),
    Number.parseFloat(config.delay ?? '0') && `${config.delay} apart`,
    `${words(config.failureAction)} on failure`,
  ]
    .filter(Boolean)
    .join(', ');

/** @param {{service: Wire.ServiceSummary, spec: Wire.ServiceSpec}} props */
export function Update({ service, spec }) {
  const { updateStatus: status, desired, tasks, outdated } = service;
  const blueGreen = spec.annotations.labels['osmia.update.order'] === 'blue-green';
  if (blueGreen && status?.state === 'COMPLETED' && tasks.running > desired) {
    return html`<${Notice} tone="idle">The old tasks keep running without traffic, so a rollback is instant.<//>`;
  }
  if (!status || !isUpdating(service)) return null;
  const rollback = status.state.startsWith('ROLLBACK');
  const unpromoted = isUnpromoted(service);
  const fresh = (/** @type {keyof ReturnType<typeof byCondition>} */ word) =>
    byCondition(tasks)[word] - (outdated ? byCondition(outdated)[word] : 0);
  const [done, failed] = [fresh('running'), fresh('failed')];
  const begun = fresh('unready') + fresh('starting') + fresh('waiting');
  const former = unpromoted && outdated ? active(outdated) : Math.max(0, desired - done - failed - begun);
  /** @type {Part[]} */
  const parts = [
    { shape: 'running', tone: 'good', text: 'up to date', size: done },
    { shape: 'failed', tone: 'bad', text: 'failed', size: failed },
    { shape: 'unready', tone: 'warn', text: 'unready', size: fresh('unready') },
    { shape: 'starting', tone: 'busy', text: 'starting', size: fresh('starting') },
    { shape: 'waiting', tone: 'warn', text: 'waiting', size: fresh('waiting') },
    { shape: 'former', tone: 'idle', text: 'to replace', size: former },
  ];
  const total = done + failed + begun + former;
  const cells = total > MOST_CELLS ? [] : parts.flatMap((part) => Array(part.size).fill(part));
  const size = number((rollback ? spec.rollback : spec.update)?.parallelism ?? 1) || Math.max(1, total);
  const last = Math.ceil(total / size);
  const current = Math.min(last, Math.floor(done / size) + 1);
  const waves = () =>
    unpromoted
      ? [
          { name: 'new', cells: cells.slice(0, total - former), current: true },
          { name: 'old', cells: cells.slice(total - former) },
        ]
      : Array.from({ length: last }, (_, n) => ({
          name: `${n + 1}`,
          cells: cells.slice(n * size, (n + 1) * size),
          current: n + 1 === current,
        }));
  const title = unpromoted
    ? 'Update: new tasks beside the old ones'
    : isRebalancing(service)
      ? 'Rebalance'
      : `${rollback ? 'Rollback' : 'Update'}: batch ${count(current)} of ${count(last)}`;
  return html`
    <${Section} title=${title} tools=${html`<span class="muted">started <${Time} value=${status.startedAt} /></span>`}>
      <div class="card stack">
        ${
          cells.length
            ? html`<${Waves} waves=${waves()} />`
            : html`<${Meter} whole=${total} parts=${parts.slice(0, -1).map((part) => [part.size, part.tone])} />`
        }
        <ul class="legend row">
          ${parts.map((part) => part.size > 0 && html`<li><${Cell} part=${part} />${count(part.size)} ${part.text}</li>`)}
          <li class="muted"><${Text} value=${status.message} /></li>
        </ul>
      </div>
    <//>`;
}

/** @param {{part: Part}} props */
const Cell = ({ part }) => html`<span class="cell ${part.shape} ${part.tone}" />`;

/** The legend has the same numbers as text. @param {{waves: Wave[]}} props */
const Waves = ({ waves }) => html`
  <ol class="waves" aria-hidden="true">
    ${waves.map(
      ({ name, cells, current }) => html`
        <li class=${current ? 'current' : ''}><div class="cells">${cells.map((part) => html`<${Cell} part=${part} />`)}</div>${name}</li>`,
    )}
  </ol>`;
