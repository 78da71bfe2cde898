import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { bytes, number, words } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall, useNodes } from '../ui/live.js';
import { Objects } from '../ui/objects.js';
import { Section } from '../ui/page.js';
import { Notice, State } from '../ui/state.js';
import { Table } from '../ui/table.js';
import { Text } from '../ui/text.js';

// Only the leader knows the errors of drivers, and they make no event.
const TROUBLE_MILLIS = 5000;

/** @param {Wire.Volume} volume */
function state(volume) {
  if (volume.pendingDelete) return html`<${State} tone="busy">removing<//>`;
  if (!volume.volumeInfo) return html`<${State} tone="warn">not created<//>`;
  if (volume.spec.availability !== 'ACTIVE')
    return html`<${State} tone="idle">${volume.spec.availability === 'DRAIN' ? 'drained' : 'paused'}<//>`;
  return html`<${State} tone="good">${volume.publishStatus.length ? 'in use' : 'created'}<//>`;
}

/** @param {{object: Wire.Volume}} props */
function Details({ object: volume }) {
  const trouble = useCall(
    'Volumes/ListVolumeTroubles',
    { volumeIds: [volume.id] },
    volume.meta.version.index,
    TROUBLE_MILLIS,
  ).data?.volumes[0];
  return html`
    ${trouble && html`<${Notice} tone="bad"><${Text} value=${trouble.reason} limit=${1000} /><//>`}
    ${volume.publishStatus.length > 0 && html`<${Section} title="Nodes"><${Publications} rows=${volume.publishStatus} /><//>`}`;
}

/** @param {{rows: Wire.VolumePublishStatus[]}} props */
function Publications({ rows }) {
  const nodes = useNodes().data;
  /** @type {import('../ui/table.js').Column<Wire.VolumePublishStatus>[]} */
  const columns = [
    {
      name: 'Node',
      cell: (row) => link('node', row.nodeId, nodes?.find((node) => node.id === row.nodeId)?.hostname ?? ''),
    },
    {
      name: 'State',
      cell: (row) => html`<${State} tone=${row.state === 'PUBLISHED' ? 'good' : 'busy'}>${words(row.state)}<//>`,
    },
    { name: 'Message', cell: (row) => row.message },
  ];
  return html`<${Table} label="Nodes" columns=${columns} rows=${rows} />`;
}

/** @type {import('../ui/objects.js').Kind<Wire.Volume>} */
const VOLUMES = {
  title: 'Volumes',
  name: 'volume',
  purpose:
    'A cluster volume follows its task from node to node. It needs a CSI driver. Ordinary local volumes are listed on the Backups page.',
  create: 'osmia volume create --driver DRIVER data',
  list: async (filters) => (await call('Control/ListVolumes', { filters })).volumes,
  attach: (name) => `--mount-add type=cluster,source=${name},target=/data`,
  references: (service) => service.volumes,
  keys: ({ spec }) => [spec.annotations.name, `group:${spec.group}`],
  columns: [
    { name: 'State', width: '8rem', cell: state },
    { name: 'Driver', from: 'medium', cell: (volume) => volume.spec.driver?.name },
    { name: 'Group', from: 'wide', width: '7rem', cell: (volume) => volume.spec.group },
    {
      name: 'Access',
      from: 'wide',
      cell: ({ spec: { accessMode } }) => accessMode && words(`${accessMode.scope}, sharing ${accessMode.sharing}`),
    },
    {
      name: 'Size',
      from: 'medium',
      width: '6rem',
      number: true,
      key: ({ volumeInfo }) => number(volumeInfo?.capacityBytes),
      cell: ({ volumeInfo }) => number(volumeInfo?.capacityBytes) > 0 && bytes(volumeInfo.capacityBytes),
    },
  ],
  Details,
};

/** @param {{id?: string}} props */
export const Volumes = ({ id }) => html`<${Objects} kind=${VOLUMES} id=${id} />`;
