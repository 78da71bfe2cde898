// The runs of a periodic job.
import { html } from '../lib/preact.js';
import { span, words } from '../ui/format.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending, Section } from '../ui/page.js';
import { State } from '../ui/state.js';
import { Table } from '../ui/table.js';
import { Time } from '../ui/text.js';

// A skipped run changes neither the service nor a task.
const PERIOD_MILLIS = 5000;

/** @type {Record<string, import('../ui/state.js').Tone>} */
const TONES = { RUNNING: 'busy', SUCCEEDED: 'good', FAILED: 'bad', TIMED_OUT: 'bad', MISSED: 'warn' };

/** @type {import('../ui/table.js').Column<Wire.JobRun>[]} */
const COLUMNS = [
  { name: 'Run', width: '3.5rem', cell: (run) => run.started && run.iteration },
  { name: 'Result', cell: (run) => html`<${State} tone=${TONES[run.result] ?? 'idle'}>${words(run.result)}<//>` },
  { name: 'Due', cell: (run) => html`<${Time} value=${run.due} />${run.requested && ', started manually'}` },
  {
    name: 'Duration',
    width: '5.5rem',
    number: true,
    key: (run) => Date.parse(run.ended ?? '') - Date.parse(run.started ?? '') || 0,
    cell: (run) => run.started && run.ended && span(Date.parse(run.ended) - Date.parse(run.started)),
  },
];

/** @param {{service: Wire.ServiceSummary}} props */
export function Runs({ service }) {
  const { data, error } = useCall(
    'Jobs/ListJobRuns',
    { serviceIds: [service.id] },
    `${service.version} ${service.tasks.completed}`,
    PERIOD_MILLIS,
  );
  const job = data?.jobs[0];
  const next =
    job &&
    html`<span class="muted">${job.nextDue ? html`next run <${Time} value=${job.nextDue} />` : 'the schedule is suspended'}</span>`;
  return html`
    <${Section} title="Runs" tools=${next}>
      ${
        !data
          ? html`<${Pending} error=${error} />`
          : job?.runs.length
            ? html`<${Table} label="Runs" columns=${COLUMNS} rows=${job.runs.toReversed()} />`
            : html`<${Empty} title="No run yet" command="osmia service run ${service.name}" />`
      }
    <//>`;
}
