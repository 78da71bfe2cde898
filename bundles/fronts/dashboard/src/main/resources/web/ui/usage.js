// Processor and memory over time. The cluster stores no measurements, so the browser collects them.
import { html, useMemo } from '../lib/preact.js';
import { Chart } from './chart.js';
import { bytes, count, counted, number } from './format.js';
import { useCall } from './live.js';
import { Empty, Section } from './page.js';
import { Text } from './text.js';

/** @typedef {{nanoCpus?: string, memoryBytes?: string, problem: string}} TaskUsage */
/** @typedef {{serviceIds?: string[], nodeIds?: string[]}} Selector */

const PERIOD_MILLIS = 3000;
const KEPT_MILLIS = 10 * 60_000;
// An answer has an entry for each task.
const MOST_TASKS = 500;

/**
 * By selector, so that a page has its samples again on the next visit.
 * @type {Map<string, {time: number, cpu: number, memory: number}[]>}
 */
const histories = new Map();

/** @param {{selector: Selector, running: number, command: string}} props */
export const Usage = ({ selector, running, command }) => html`
  <${Section} title="Use">
    ${
      running === 0
        ? html`<${Empty} title="No task runs" />`
        : running > MOST_TASKS
          ? html`<${Empty} title="This page measures up to ${count(MOST_TASKS)} tasks" command=${command} />`
          : html`<${Charts} selector=${selector} />`
    }
  <//>`;

/** @param {{selector: Selector}} props */
function Charts({ selector }) {
  const { data, error } = useCall('Statistics/ListUsage', selector, undefined, PERIOD_MILLIS);
  /** @type {TaskUsage[]} */
  const tasks = data?.tasks ?? [];
  const samples = useMemo(
    () =>
      record(
        JSON.stringify(selector),
        tasks.filter((task) => !task.problem),
      ),
    [data],
  );
  const unmeasured = tasks.filter((task) => task.problem);
  const problem =
    error?.message ??
    (unmeasured[0] && `No figures for ${counted(unmeasured.length, 'task')}: ${unmeasured[0].problem}`);
  return html`
    <div class="charts card">
      <${Chart} name="Processor, in % of a core" least=${10} format=${(/** @type {number} */ value) => `${value.toFixed(1)} %`}
        samples=${samples.map(({ time, cpu }) => ({ time, value: cpu / 1e7 }))} />
      <${Chart} name="Memory" least=${2 ** 20} format=${bytes} samples=${samples.map(({ time, memory }) => ({ time, value: memory }))} />
      ${problem && html`<p class="muted"><${Text} value=${problem} /></p>`}
    </div>`;
}

/** @param {string} key @param {TaskUsage[]} tasks */
function record(key, tasks) {
  const time = Date.now();
  const samples = (histories.get(key) ?? []).filter((sample) => sample.time > time - KEPT_MILLIS);
  const sum = (/** @type {'nanoCpus' | 'memoryBytes'} */ field) =>
    tasks.reduce((total, task) => total + number(task[field]), 0);
  if (tasks.length) samples.push({ time, cpu: sum('nanoCpus'), memory: sum('memoryBytes') });
  histories.set(key, samples);
  return samples;
}
