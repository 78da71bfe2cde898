import { html, useState } from '../lib/preact.js';
import { useCanaries } from './canaries.js';
import { count, counted, imageName } from './format.js';
import { link } from './links.js';
import { useDeployer, useStream } from './live.js';
import { Checkbox, Empty, Pending, Section } from './page.js';
import { href, useParameter } from './route.js';
import { TaskCondition } from './state.js';
import { Table } from './table.js';
import { Text, Time } from './text.js';

const MOST_ROWS = 500;
const FIRST_ROWS = 100;
/** The order of a WatchTasksRequest for each column. @type {Record<string, string>} */
const ORDERS = { Task: 'SLOT', State: 'STATE', Since: 'SINCE', Node: 'HOSTNAME', Image: 'IMAGE', Message: 'MESSAGE' };

/** @param {Wire.TaskSummary} task */
function message(task) {
  const text = task.err || (task.state === 'RUNNING' ? '' : task.message);
  return [task.restarts && counted(task.restarts, 'restart'), text].filter(Boolean).join('; ');
}

/** @type {import('./table.js').Column<Wire.TaskSummary>[]} */
const COLUMNS = [
  {
    name: 'State',
    width: '7.5rem',
    cell: (task) => html`<${TaskCondition} value=${task.condition} state=${task.state} />`,
  },
  {
    name: 'Since',
    width: '7rem',
    from: 'medium',
    cell: (task) => html`<span class="muted"><${Time} value=${task.since} /></span>`,
  },
  { name: 'Node', cell: (task) => task.nodeId && link('node', task.nodeId, task.hostname) },
  {
    name: 'Image',
    from: 'wide',
    width: '16%',
    cell: (task) =>
      html`${task.outdated && html`<span class="badge">outdated</span> `}<${Text} value=${imageName(task.image)} />`,
  },
  {
    name: 'Message',
    from: 'medium',
    width: '20%',
    cell: message,
  },
];

/**
 * The tasks of a service or a node. The manager sends only the rows near the screen.
 * @param {{owner: {serviceId?: string, nodeId?: string}, title: string, command?: string}} props
 *   command: what to type if there are no tasks
 */
export function TaskTable({ owner, title, command }) {
  const [history, setHistory] = useParameter('history');
  const [range, setRange] = useState({ offset: 0, limit: 0 });
  const [order, setOrder] = useState({});
  const { data, error } = useStream('Overviews/WatchTasks', {
    ...owner,
    ...order,
    history: Boolean(history),
    offset: range.offset,
    limit: Math.min(MOST_ROWS, Math.max(FIRST_ROWS, range.limit)),
  });
  const showEnded = (/** @type {boolean} */ on) => setHistory(on ? 'yes' : '');
  const canaries = useCanaries();
  function name(/** @type {Wire.TaskSummary} */ task) {
    const mark = !task.outdated && canaries.get(task.serviceId)?.word;
    return [
      link('task', task.id, task.name),
      mark && html` <span class="badge busy">${mark}</span>`,
      task.roles.map((role) => html` <span class="badge good"><${Text} value=${role} /></span>`),
    ];
  }
  const deployer = useDeployer();
  const tools = (/** @type {Wire.TaskSummary} */ task) => html`
    <div class="row single">
      ${task.nodeId && html`<a href=${href('tasks', task.id, 'logs')} aria-label="Logs of ${task.name}">logs</a>`}
      ${deployer && ['STARTING', 'RUNNING'].includes(task.state) && html`<a href=${href('tasks', task.id, 'terminal')} aria-label="Terminal of ${task.name}">terminal</a>`}
    </div>`;
  const columns = [
    { name: 'Task', cell: name },
    ...COLUMNS.filter((column) => !(owner.nodeId && column.name === 'Node')),
    { name: 'Links', actions: true, width: '8rem', from: 'wide', cell: tools },
  ];
  return html`
    <${Section} title=${html`${title} <span class="muted">${data && count(data.total)}</span>`}
      tools=${html`<${Checkbox} checked=${Boolean(history)} onChange=${showEnded}>Show stopped tasks<//>`}>
      ${!data && html`<${Pending} error=${error} />`}
      ${data?.total === 0 && html`<${Empty} title="No tasks" command=${command} />`}
      ${
        data &&
        data.total > 0 &&
        html`
          <${Table} label=${title} columns=${columns} rows=${data.tasks} offset=${data.offset} total=${data.total} onRange=${setRange}
            onOrder=${(/** @type {{name: string}} */ { name }, /** @type {boolean} */ descending) => setOrder({ order: ORDERS[name], descending })} />`
      }
    <//>`;
}
