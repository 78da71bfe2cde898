// The containers of `docker run` and Compose, which belong to no service.
import { FormAction } from '../actions/form.js';
import { call, collect } from '../api.js';
import { html } from '../lib/preact.js';
import { bytes, cores, imageName, number } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useAnswer } from '../ui/live.js';
import { Empty, Page, Pending, Search, Section, useFound } from '../ui/page.js';
import { State } from '../ui/state.js';
import { Table } from '../ui/table.js';

// The states are only in the leader's memory, and make no event.
const PERIOD_MILLIS = 3000;

/** @type {Record<string, import('../ui/state.js').Tone>} */
const TONES = { running: 'good', restarting: 'warn', unhealthy: 'bad', unreachable: 'bad', dead: 'bad' };

/** @param {Wire.Container} container */
function state({ engine, problem }) {
  const word = engine.state === 'running' && engine.health === 'unhealthy' ? engine.health : engine.state;
  return html`<span title=${problem}><${State} tone=${TONES[word] ?? 'idle'}>${word}${word === 'exited' && ` (${engine.exitCode})`}<//></span>`;
}

/** @param {Wire.ContainerPort[]} ports */
const published = (ports) =>
  [
    ...new Set(
      ports.filter((port) => port.published).map((port) => `${port.published}:${port.target}/${port.protocol}`),
    ),
  ].join(', ');

/** @type {import('../ui/table.js').Column<Wire.Container>[]} */
const COLUMNS = [
  { name: 'Container', cell: ({ engine }) => engine.name },
  { name: 'State', width: '8.5rem', cell: state },
  { name: 'Node', from: 'medium', cell: ({ nodeId, nodeName }) => nodeId && link('node', nodeId, nodeName) },
  { name: 'Image', from: 'medium', cell: ({ engine }) => imageName(engine.image) },
  { name: 'Ports', from: 'wide', cell: ({ engine }) => published(engine.ports) },
  {
    name: 'Reserved',
    from: 'medium',
    key: ({ reservations }) => number(reservations?.memoryBytes),
    cell: ({ reservations: { nanoCpus, memoryBytes } = {} }) =>
      [number(nanoCpus) && cores(nanoCpus), number(memoryBytes) && bytes(memoryBytes)].filter(Boolean).join(', '),
  },
  {
    name: 'Actions',
    actions: true,
    width: '6rem',
    cell: ({ taskId, engine }) => html`
      <${FormAction} forOperators danger label="Remove" subject=${engine.name} offered=${Boolean(taskId)}
        submit=${() => call('Containers/RemoveContainer', { taskId })} explanation="Kills the container and deletes it, which frees its reservations." />`,
  },
];

const useContainers = () =>
  useAnswer(
    async () =>
      (await collect('Containers/ListContainers', { all: true, withoutServices: true }))
        .flatMap((part) => part.containers)
        .map((container) => ({ ...container, id: container.taskId || container.engine.id })),
    [],
    PERIOD_MILLIS,
  );

export function Containers() {
  const { data, error } = useContainers();
  const found = useFound(data ?? [], ({ engine, nodeName }) => [engine.name, engine.image, engine.state, nodeName]);
  if (!data) return html`<${Pending} error=${error} />`;
  return html`
    <${Page} title="Containers" actions=${html`<${Search} label="Find a container" />`}>
      ${
        found.length
          ? html`<${Table} label="Containers" columns=${COLUMNS} rows=${found} />`
          : html`<${Empty} title=${data.length ? 'No container matches' : 'No containers'}>This page lists containers started with docker run or docker compose. The containers of a service are on that service's page.<//>`
      }
    <//>`;
}

/** @param {{nodeId: string}} props */
export function NodeContainers({ nodeId }) {
  const rows = useContainers().data?.filter((container) => container.nodeId === nodeId) ?? [];
  const columns = COLUMNS.filter((column) => column.name !== 'Node');
  return (
    rows.length > 0 &&
    html`<${Section} title="Containers"><${Table} label="Containers" columns=${columns} rows=${rows} /><//>`
  );
}
