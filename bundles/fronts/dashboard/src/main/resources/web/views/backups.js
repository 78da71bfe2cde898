// The backups of the cluster's state, and those of local volumes.
import { FormAction } from '../actions/form.js';
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { bytes, count, counted, number, words } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall, useNodes, useServices, useWholeCluster } from '../ui/live.js';
import { Empty, Page, Pending, Section } from '../ui/page.js';
import { Failures, State } from '../ui/state.js';
import { Table } from '../ui/table.js';
import { Time } from '../ui/text.js';

/** @template T @typedef {import('../ui/table.js').Column<T>[]} Columns */

const PERIOD_MILLIS = 5000;

export function Backups() {
  const hostnames = new Map(useNodes().data?.map((node) => [node.id, node.hostname]));
  return html`
    <${Page} title="Backups">
      ${useWholeCluster() && html`<${OfState} hostnames=${hostnames} />`}
      <${OfVolumes} hostnames=${hostnames} />
    <//>`;
}

/** @param {string | undefined} time @param {unknown} trouble */
const lastBackup = (time, trouble) =>
  html`<${State} tone=${trouble ? 'bad' : time ? 'good' : 'idle'}>${time ? html`<${Time} value=${time} />` : 'none yet'}<//>`;

/** @param {Wire.ManagerBackups} manager @returns {string} */
const troubleOf = (manager) =>
  manager.unreachable || manager.writeError || manager.copyError || (manager.stale ? 'the backup is overdue' : '');

/** @type {Columns<Wire.ManagerBackups & {hostname?: string}>} */
const MANAGERS = [
  { name: 'Manager', cell: (row) => link('node', row.nodeId, row.hostname) },
  { name: 'Last backup', cell: (row) => lastBackup(row.backups.at(-1)?.time, troubleOf(row)) },
  { name: 'Next', cell: (row) => (row.due ? html`<${Time} value=${row.due} />` : 'not scheduled') },
  { name: 'Off-site copies', from: 'wide', cell: (row) => (row.copies ? 'yes' : 'no') },
  { name: 'Kept', from: 'medium', width: '6rem', number: true, cell: (row) => count(row.backups.length) },
  {
    name: 'Size',
    from: 'medium',
    width: '7rem',
    number: true,
    key: (row) => number(row.backups.at(-1)?.bytes),
    cell: (row) => row.backups.length > 0 && bytes(row.backups.at(-1)?.bytes),
  },
];

async function write() {
  const trouble = (await call('ClusterBackups/WriteBackups', {})).managers.map(troubleOf).find(Boolean);
  if (trouble) throw new Error(trouble);
}

async function verify() {
  const managers = (await call('ClusterBackups/VerifyBackups', {})).managers;
  const files = managers.flatMap((manager) => manager.backups);
  const checked = files.filter((file) => !file.unchecked);
  const errors = [
    ...managers.map((manager) => manager.unreachable),
    ...checked.map((file) => file.error && `${file.path}: ${file.error}`),
  ].filter(Boolean);
  if (errors.length || !files.length) throw new Error(errors.join('; ') || 'There is no backup yet.');
  return `Intact: ${count(checked.length)} of ${counted(files.length, 'backup')}.${checked.length < files.length ? ' The others could not be checked, because their manager does not have their key.' : ''}`;
}

/** @param {{hostnames: Map<string, string>}} props */
function OfState({ hostnames }) {
  const { data, error } = useCall('ClusterBackups/ListBackups', {}, undefined, PERIOD_MILLIS);
  if (!data) return html`<${Pending} error=${error} />`;
  const rows = data.managers.map((row) => ({ ...row, hostname: hostnames.get(row.nodeId) }));
  const tools = html`
    <${FormAction} forOperators label="Verify" explanation="Decrypts each backup and compares its checksum." submit=${verify} />
    <${FormAction} forOperators label="Back up now" explanation="Each manager saves the state of the cluster." submit=${write} />`;
  return html`
    <${Section} title="State of the cluster" tools=${tools}>
      <${Failures} failures=${rows.map((row) => [row.hostname, troubleOf(row)])} />
      <${Table} label="State of the cluster" columns=${MANAGERS} rows=${rows} />
    <//>`;
}

/** @type {Columns<Wire.SlotVolumes & {id: string, hostname?: string}>} */
const SLOTS = [
  { name: 'Replica', cell: (row) => link('service', row.serviceId, row.id) },
  {
    name: 'Last backup',
    cell: ({ operation, backedUp, backupError, backupDoubt }) =>
      operation && operation.step !== 'ENDED'
        ? html`<${State} tone="busy">${words(operation.kind)} in progress<//>`
        : lastBackup(backedUp, backupError || backupDoubt),
  },
  {
    name: 'Size',
    from: 'medium',
    width: '7rem',
    number: true,
    key: (row) => number(row.backupBytes),
    cell: (row) => number(row.backupBytes) > 0 && bytes(row.backupBytes),
  },
  { name: 'Volumes', from: 'medium', cell: (row) => row.volumes.join(', ') },
  { name: 'Node', from: 'medium', cell: (row) => link('node', row.nodeId, row.hostname) },
  {
    name: 'Actions',
    actions: true,
    width: '6rem',
    cell: ({ id, serviceId, slot }) => html`
      <${FormAction} label="Back up" subject=${id} submit=${() => call('LocalVolumes/BackUpVolumes', { serviceId, slot })}
        explanation="Tasks that write to these volumes are paused briefly. A task that cannot be paused and has no backup command is stopped during the backup." />`,
  },
];

/** @param {{hostnames: Map<string, string>}} props */
function OfVolumes({ hostnames }) {
  const { data, error } = useCall('LocalVolumes/ListSlotVolumes', {}, undefined, PERIOD_MILLIS);
  const names = new Map(useServices().data?.map((service) => [service.id, service.name]));
  if (!data) return html`<${Pending} error=${error} />`;
  const rows = data.slots.map((row) => ({
    ...row,
    id: `${names.get(row.serviceId) ?? row.serviceId}.${row.slot}`,
    hostname: hostnames.get(row.nodeId),
  }));
  return html`
    <${Section} title="Local volumes">
      <${Failures} failures=${rows.map((row) => [row.id, row.backupError || (row.backupDoubt && `the last backup may be unusable: ${row.backupDoubt}`)])} />
      ${
        rows.length
          ? html`<${Table} label="Local volumes" columns=${SLOTS} rows=${rows} />`
          : html`<${Empty} title="No task has a local volume">To back up the volumes of a service on a schedule, give it the label osmia.backup.<//>`
      }
    <//>`;
}
