import { html } from '../lib/preact.js';
import { clock } from './format.js';
import { link } from './links.js';
import { useStream } from './live.js';
import { Empty, Pending, useFound } from './page.js';
import { stateWord, TaskCondition } from './state.js';
import { Table } from './table.js';
import { Text } from './text.js';

/** @typedef {{id: string, event: Wire.ClusterEvent}} Row */

const KEPT = 2000;
let lastRow = 0;

/** @param {Wire.ClusterEvent} event */
function change({ kind, action, state, condition, detail }) {
  if (kind !== 'task' && action === 'update' && detail) return detail;
  const what =
    kind === 'task' && action !== 'remove'
      ? html`<${TaskCondition} value=${condition} state=${state} />`
      : `${action}d`;
  return html`${what} <span class="muted"><${Text} value=${detail} /></span>`;
}

/** The word that {@link change} shows, for the search. @param {Wire.ClusterEvent} event */
function word({ kind, action, state, condition }) {
  if (kind !== 'task' || action === 'remove') return `${action}d`;
  return condition && condition !== 'ended' ? condition : stateWord(state);
}

/** @type {import('./table.js').Column<Row>[]} */
const COLUMNS = [
  {
    name: 'Time',
    width: '5.75rem',
    cell: ({ event: { time } }) =>
      time &&
      html`<time class="mono muted" datetime=${time} title=${new Date(time).toLocaleString()}>${clock(time)}</time>`,
  },
  { name: 'Kind', width: '6rem', from: 'medium', cell: ({ event }) => event.kind },
  {
    name: 'Name',
    width: '28%',
    cell: ({ event }) => (event.action === 'remove' ? event.name : link(event.kind, event.id, event.name)),
  },
  { name: 'Change', cell: ({ event }) => change(event) },
];

/** The events of the cluster or of one object, the newest first. @param {{id?: string}} props */
export function EventTable({ id = '' }) {
  const { data, error } = useStream(
    'Overviews/WatchEvents',
    { id },
    (/** @type {Row[] | undefined} */ old, /** @type {{events: Wire.ClusterEvent[]}} */ message) =>
      [...message.events.map((event) => ({ id: `${++lastRow}`, event })).reverse(), ...(old ?? [])].slice(0, KEPT),
  );
  const found = useFound(data ?? [], ({ event }) => [
    event.name,
    event.kind,
    event.detail,
    word(event),
    event.kind === 'task' ? stateWord(event.state) : '',
  ]);
  if (!data) return html`<${Pending} error=${error} />`;
  if (!data.length) return html`<${Empty} title="No recent events">Changes appear here as they happen.<//>`;
  return found.length
    ? html`<${Table} label="Events" columns=${COLUMNS} rows=${found} />`
    : html`<${Empty} title="No event matches" />`;
}
