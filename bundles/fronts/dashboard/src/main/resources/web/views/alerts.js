// The receivers that are told of problems.
import { entries, Field, FormAction, texts } from '../actions/form.js';
import { call, runCommand } from '../api.js';
import { html } from '../lib/preact.js';
import { span } from '../ui/format.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending, Section } from '../ui/page.js';
import { Failures, State } from '../ui/state.js';
import { Table } from '../ui/table.js';

const PERIOD_MILLIS = 5000;

/** @param {Wire.AlertStatus} status */
const waitMillis = ({ alert }) => 1000 * Number.parseFloat(alert.wait ?? '0');

/** @type {import('../ui/table.js').Column<Wire.AlertStatus & {id: string}>[]} */
const COLUMNS = [
  { name: 'Alert', cell: ({ id }) => id },
  {
    name: 'State',
    width: '6.5rem',
    cell: ({ error }) => html`<${State} tone=${error ? 'bad' : 'good'}>${error ? 'failing' : 'active'}<//>`,
  },
  { name: 'Receiver', from: 'medium', cell: ({ alert, host }) => `${alert.notifier}${host && ` at ${host}`}` },
  {
    name: 'Sends',
    from: 'medium',
    cell: ({ alert }) => `${alert.criticalOnly ? 'critical' : 'all'} problems${alert.events ? ', events' : ''}`,
  },
  { name: 'Delay', from: 'wide', width: '6rem', key: waitMillis, cell: (status) => span(waitMillis(status)) },
  {
    name: 'Actions',
    actions: true,
    width: '9.5rem',
    cell: ({ id: name }) => html`
      <${FormAction} forOperators label="Test" subject=${name} explanation="Sends two test notifications: one for a new problem, and one for its resolution."
        submit=${() => call('Alerts/TestAlert', { name }).then(() => 'The receiver has accepted both messages.')} />
      <${FormAction} forOperators danger label="Remove" subject=${name} explanation="No more notifications are sent to this receiver."
        submit=${() => call('Alerts/RemoveAlert', { name })} />`,
  },
];

/** @param {FormData} form */
function add(form) {
  const { name, url, preset, to, after, critical } = texts(form);
  return runCommand('alert add', {
    NAME: [name],
    URL: [url],
    '--preset': url.trim().startsWith('smtp') ? [] : [preset],
    '--to': entries(to),
    '--after': [after],
    '--critical': critical ? ['true'] : [],
  });
}

/** The plugin of the command names the presets. */
function PresetField() {
  /** @template {{name: string}} T @param {T[] | undefined} list @param {string} name */
  const named = (list, name) => list?.find((each) => each.name === name);
  const syntax = named(named(useCall('Commands/ListCommands', {}).data?.commands, 'alert')?.subcommands, 'add');
  const presets = new Set(['json', ...(named(syntax?.parameters, '--preset')?.choices ?? [])]);
  return html`<label class="field">Webhook format<select name="preset">${[...presets].map((preset) => html`<option>${preset}</option>`)}</select></label>`;
}

export function Alerts() {
  const { data, error } = useCall('Alerts/ListAlerts', {}, undefined, PERIOD_MILLIS);
  if (!data) return html`<${Pending} error=${error} />`;
  const rows = data.alerts.map((status) => ({ ...status, id: status.alert.name }));
  const tools = html`
    <${FormAction} forOperators label="Add an alert" explanation="Sends a notification when a problem starts, and when it is resolved." submit=${add}>
      <${Field} label="Name" name="name" required />
      <${Field} label="URL" name="url" required hint="https:// for a webhook, smtps:// for mail. It is stored as a secret." />
      <div class="fields">
        <${PresetField} />
        <${Field} label="Email recipients" name="to" />
        <${Field} label="Delay before sending" name="after" required defaultValue="1m" />
      </div>
      <label><input type="checkbox" name="critical" />Only critical problems</label>
    <//>`;
  return html`
    <${Section} title="Alerts" tools=${tools}>
      <${Failures} failures=${rows.map((row) => [row.id, row.error])} />
      ${
        rows.length
          ? html`<${Table} label="Alerts" columns=${COLUMNS} rows=${rows} />`
          : html`<${Empty} title="No alerts yet">Add an alert to be notified of problems by chat, pager or email.<//>`
      }
    <//>`;
}
