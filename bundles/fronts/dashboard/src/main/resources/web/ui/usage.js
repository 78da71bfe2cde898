// Processor and memory over time. The leader has the samples from before the page was opened.
import { html, useEffect, useMemo, useState } from '../lib/preact.js';
import { Chart } from './chart.js';
import { bytes, count, counted, number } from './format.js';
import { useCall } from './live.js';
import { Empty, Section } from './page.js';
import { Text } from './text.js';

/** @typedef {{serviceIds?: string[], nodeIds?: string[]}} Selector */

const PERIOD_MILLIS = 3000;
const KEPT_MILLIS = 10 * 60_000;
// An answer has an entry for each task.
const MOST_TASKS = 500;

/** @param {{selector: Selector, running: number, command: string}} props */
export const Usage = ({ selector, running, command }) =>
  running > 0 &&
  html`
  <${Section} title="Resource usage">
    ${
      running > MOST_TASKS
        ? html`<${Empty} title="Charts are only shown for up to ${count(MOST_TASKS)} tasks" command=${command} />`
        : html`<${Charts} selector=${selector} />`
    }
  <//>`;

/** @param {{selector: Selector}} props */
function Charts({ selector }) {
  const { data, error } = useCall('Statistics/ListUsage', selector, undefined, PERIOD_MILLIS);
  /** @type {Wire.TaskUsage[]} */
  const tasks = data?.tasks ?? [];
  const samples = useSamples(selector, data?.tasks);
  const unmeasured = tasks.filter((task) => task.problem);
  const problem =
    error?.message ??
    (unmeasured[0] && `No statistics for ${counted(unmeasured.length, 'task')}: ${unmeasured[0].problem}`);
  return html`
    <div class="charts card">
      <${Chart} name="CPU, in % of a core" least=${12.5} format=${(/** @type {number} */ value) => `${value.toFixed(1)} %`}
        samples=${samples.map(({ time, cpu }) => ({ time, value: cpu / 1e7 }))} />
      <${Chart} name="Memory" least=${2 ** 20} format=${bytes} samples=${samples.map(({ time, memory }) => ({ time, value: memory }))} />
      ${problem && html`<p class="muted"><${Text} value=${problem} /></p>`}
    </div>`;
}

/** @param {Selector} selector @param {Wire.TaskUsage[] | undefined} latest each new list adds a sample */
function useSamples(selector, latest) {
  const history = useCall('Statistics/ListUsage', { ...selector, history: true }).data?.history;
  const past = useMemo(() => history?.map((sum) => sample(Date.now() - sum.ageMillis, [sum])) ?? [], [history]);
  const [own, setOwn] = useState(/** @type {typeof past} */ ([]));
  const kept = (/** @type {{time: number}} */ { time }) => time > Date.now() - KEPT_MILLIS;
  useEffect(() => {
    const measured = latest?.filter((task) => !task.problem);
    if (measured?.length) setOwn((old) => [...old.filter(kept), sample(Date.now(), measured)]);
  }, [latest]);
  return [...past, ...own].filter(kept).sort((a, b) => a.time - b.time);
}

/** @param {number} time @param {{nanoCpus?: string, memoryBytes?: string}[]} parts */
function sample(time, parts) {
  const sum = (/** @type {'nanoCpus' | 'memoryBytes'} */ field) =>
    parts.reduce((total, part) => total + number(part[field]), 0);
  return { time, cpu: sum('nanoCpus'), memory: sum('memoryBytes') };
}
