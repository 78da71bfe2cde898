// Who has changed what, as `osmia audit` lists it.
import { html, useLayoutEffect, useState } from '../lib/preact.js';
import { words } from '../ui/format.js';
import { link, listed } from '../ui/links.js';
import { useCall, useNodes, useOperator } from '../ui/live.js';
import { Checkbox, Empty, Page, Pending } from '../ui/page.js';
import { href, useParameter } from '../ui/route.js';
import { Notice, State } from '../ui/state.js';
import { WrappingTable } from '../ui/table.js';
import { Text } from '../ui/text.js';

const MOST_RECORDS = 200;
// Each call makes all managers read their files.
const PERIOD_MILLIS = 15_000;
const TIME = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

/** @type {Record<string, import('../ui/state.js').Tone>} */
const TONES = { OK: 'good', STARTED: 'idle', PERMISSION_DENIED: 'bad', UNAUTHENTICATED: 'bad' };

/** @param {string} parameter @param {string} value */
const filterLink = (parameter, value) =>
  value &&
  html`<a href="${href('audit')}?${new URLSearchParams({ [parameter]: value })}"><${Text} value=${value} /></a>`;

/** @param {Wire.AuditRecord} record */
const caller = ({ name, role, way, address }) => html`
  ${filterLink('caller', name) || (way === 'socket' ? 'administrator' : 'unknown')}${' '}
  <span class="muted" title="${role} ${address}">via <${Text} value=${way} /></span>`;

/** @type {import('../ui/table.js').Column<Wire.AuditRecord>[]} */
const COLUMNS = [
  {
    name: 'Time',
    width: '17%',
    cell: ({ time }) => html`<time class="muted" datetime=${time}>${TIME.format(new Date(time))}</time>`,
  },
  { name: 'Caller', cell: caller },
  { name: 'Call', width: '29%', cell: ({ method }) => method },
  { name: 'Object', width: '15%', cell: ({ object, objectId }) => filterLink('object', object || objectId) },
  {
    name: 'Result',
    width: '10.5rem',
    cell: ({ result }) => html`<${State} tone=${TONES[result] ?? 'warn'}>${words(result)}<//>`,
  },
];

/** The page of another role makes no call, since each refusal would become a record. */
export const Audit = () =>
  useOperator()
    ? html`<${Records} />`
    : html`<${Page} title="Audit"><${Empty} title="Only operators may read the audit records" /><//>`;

function Records() {
  const [name, setName] = useParameter('caller');
  const [object, setObject] = useParameter('object');
  const [changes, setChanges] = useParameter('changes');
  const request = { name, object, changesOnly: Boolean(changes), limit: MOST_RECORDS };
  const { data, error } = useCall('Audit/ListAuditRecords', request, undefined, PERIOD_MILLIS);
  const filters = html`
    <${Checkbox} checked=${Boolean(changes)} onChange=${(/** @type {boolean} */ on) => setChanges(on ? 'yes' : '')}>Hide denied requests<//>
    <div class="row">
      <${Filter} label="Caller" value=${name} onChange=${setName} />
      <${Filter} label="Object" value=${object} onChange=${setObject} />
    </div>`;
  if (!data) return html`<${Page} title="Audit" actions=${filters}><${Pending} error=${error} /><//>`;
  return html`
    <${Page} title="Audit" actions=${filters}>
      ${data.missingManagers.length > 0 && html`<${Missing} ids=${data.missingManagers} />`}
      ${
        data.records.length
          ? html`<${WrappingTable} label="Audit records" columns=${COLUMNS} rows=${data.records.toReversed()} />`
          : html`<${Empty} title="No record matches">Filters match exact names. Enter the full name of a caller or an object.<//>`
      }
      ${data.records.length === MOST_RECORDS && html`<p class="muted">These are the last ${MOST_RECORDS} records. The filters also find earlier ones.</p>`}
    <//>`;
}

/**
 * The managers compare whole names, so the field waits for the Enter key, unless it is emptied.
 * @param {{label: string, value: string, onChange: (value: string) => void}} props
 */
function Filter({ label, value, onChange }) {
  const [text, setText] = useState(value);
  useLayoutEffect(() => setText(value), [value]);
  function typed(/** @type {Event & {currentTarget: HTMLInputElement}} */ { type, currentTarget: input }) {
    setText(input.value);
    if (type === 'change' || !input.value) onChange(input.value.trim());
  }
  return html`<input type="search" aria-label=${label} placeholder=${label} value=${text} autocapitalize="off" onInput=${typed} onChange=${typed} />`;
}

/** @param {{ids: string[]}} props */
function Missing({ ids }) {
  const nodes = useNodes({ nodeIds: ids }).data;
  const links = ids.map((id) => link('node', id, nodes?.find((node) => node.id === id)?.hostname));
  return html`<${Notice} tone="warn">These managers do not answer, so their records are missing: ${listed(links)}<//>`;
}
