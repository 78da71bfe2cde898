import { html } from '../lib/preact.js';
import { clock, commandLine, count, span } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall, useDeployer, useNodes, useStream } from '../ui/live.js';
import { Logs } from '../ui/logs.js';
import { taskName } from '../ui/overview.js';
import { Facts, Gone, Page, Pending, Section, Tabs } from '../ui/page.js';
import { href } from '../ui/route.js';
import { Notice, stateWord, TaskCondition, TaskState, taskTone } from '../ui/state.js';
import { Table } from '../ui/table.js';
import { Text, Time, tags } from '../ui/text.js';
import { TaskCause } from './cause.js';
import { Terminal } from './task-terminal.js';

/** @typedef {{state: string, time: string, detail: string, lasted?: number}} Step */
/** @typedef {Wire.Answer<'Tasks/ListTaskConditions'>['tasks'][number]} Condition */

// A condition can change without an event of its task, as when the node goes down.
const CONDITION_MILLIS = 3000;

/** @param {{id: string, tab?: string}} props */
export function Task({ id, tab }) {
  const events = useStream(
    'Overviews/WatchEvents',
    { id },
    (/** @type {Wire.ClusterEvent[] | undefined} */ old, message) => [...(old ?? []), ...message.events],
  ).data;
  const { data, error } = useCall('Control/GetTask', { taskId: id }, events?.length);
  const filters = { idPrefixes: [id] };
  const condition = useCall('Tasks/ListTaskConditions', { filters }, events?.length, CONDITION_MILLIS).data?.tasks[0];
  const deployer = useDeployer();
  if (error?.code === 'NOT_FOUND') return html`<${Gone} kind="task" id=${id} />`;
  if (!data) return html`<${Pending} error=${error} />`;
  const { task } = data;
  const service = task.serviceAnnotations.name;
  const crumbs = [
    ['Services', href('services')],
    [service, href('services', task.serviceId)],
  ];
  return html`
    <${Page} title=${taskName(task)} crumbs=${crumbs} state=${html`<${TaskCondition} value=${condition?.word} state=${task.status.state} />`}>
      ${task.status.err && html`<${Notice} tone=${taskTone(task.status.state) === 'bad' ? 'bad' : 'warn'}><${Text} value=${task.status.err} limit=${1000} /><//>`}
      <${Tabs} base=${['tasks', id]} names=${['Overview', 'Logs', ...(deployer ? ['Terminal'] : [])]} current=${tab} />
      <${Tab} tab=${tab === 'terminal' && !deployer ? '' : tab} task=${task} condition=${condition} events=${events ?? []} />
    <//>`;
}

/** @param {{tab?: string, task: Wire.Task, condition?: Condition, events: Wire.ClusterEvent[]}} props */
function Tab({ tab, task, condition, events }) {
  if (tab === 'logs') return html`<${Logs} selector=${{ taskIds: [task.id] }} tasks=${task.nodeId ? 1 : 0} />`;
  if (tab === 'terminal') return html`<${Terminal} taskId=${task.id} running=${Boolean(condition?.allowsExec)} />`;
  return html`
    <${TaskCause} task=${task} />
    <div class="columns">
      <${Section} title="Details"><${Details} task=${task} stoppedBy=${condition?.stoppedBy} /><//>
      <${Section} title="States"><${Table} label="States" columns=${STEP_COLUMNS} rows=${steps(task, events)} /><//>
    </div>`;
}

/** @param {{task: Wire.Task, stoppedBy?: string}} props */
function Details({ task, stoppedBy }) {
  const node = useNodes({ nodeIds: [task.nodeId] }).data?.[0];
  const { container, generic } = task.spec;
  const command = commandLine(container);
  const { pid, exitCode } = task.status.container ?? {};
  return html`
    <${Facts} facts=${{
      Service: link('service', task.serviceId, task.serviceAnnotations.name),
      Node: task.nodeId ? link('node', task.nodeId, node?.hostname ?? '') : 'none yet',
      'Desired state': stateWord(task.desiredState),
      'Stopped by': stoppedBy,
      Image: container?.image ?? generic?.kind,
      Command: command && html`<code><${Text} value=${command} /></code>`,
      Addresses: tags(task.networks.flatMap((attachment) => attachment.addresses)),
      'Process id': task.status.state === 'RUNNING' && pid && `${pid}`,
      'Exit code': exitCode && `${exitCode}`,
      Created: html`<${Time} value=${task.meta.createdAt} />`,
      Id: html`<code>${task.id}</code>`,
    }} />`;
}

/** @type {import('../ui/table.js').Column<Step>[]} */
const STEP_COLUMNS = [
  {
    name: 'State',
    width: '7.5rem',
    cell: (step) => (step.lasted === undefined ? html`<${TaskState} state=${step.state} />` : stateWord(step.state)),
  },
  {
    name: 'Time',
    width: '5.75rem',
    cell: ({ time }) =>
      html`<time class="mono muted" datetime=${time} title=${new Date(time).toLocaleString()}>${clock(time)}</time>`,
  },
  {
    name: 'Duration',
    width: '5.5rem',
    number: true,
    key: ({ lasted }) => lasted ?? 0,
    cell: ({ lasted }) => lasted !== undefined && (lasted < 2000 ? `${count(lasted)} ms` : span(lasted)),
  },
  { name: 'Message', from: 'medium', cell: (step) => step.detail },
];

/**
 * The task records only its creation and its present state. The states between them are known while the manager has their events.
 * @param {Wire.Task} task @param {Wire.ClusterEvent[]} events @returns {Step[]}
 */
function steps({ meta, status }, events) {
  const known = [
    { state: 'NEW', time: meta.createdAt, detail: 'created' },
    ...events.flatMap(({ action, state, time, detail }) =>
      action === 'update' && time ? [{ state, time, detail }] : [],
    ),
    {
      state: status.state,
      time: status.appliedAt ?? status.timestamp ?? meta.updatedAt,
      detail: status.err || status.message,
    },
  ].filter((step, index, all) => all.findIndex((other) => other.state === step.state) === index);
  return known.map((step, index) => ({
    ...step,
    lasted: known[index + 1] && Math.max(0, Date.parse(known[index + 1].time) - Date.parse(step.time)),
  }));
}
