// The fields for parts of a service's spec. A value that the user does not touch stays exactly as it is.
import { html, useState } from '../lib/preact.js';
import { number, words } from '../ui/format.js';
import { Field } from './form.js';

/** @template T @typedef {{value: T, onChange: (value: T) => void}} Props */
/** @typedef {{currentTarget: HTMLInputElement}} InputEvent */

const HIGHEST_PORT = 65_535;
const NEW_PORT = { protocol: 'TCP', publishMode: 'INGRESS' };
const AMOUNTS = /** @type {const} */ ([
  { label: 'CPU limit, in cores', kind: 'limits', field: 'nanoCpus', unit: 1e9 },
  { label: 'Memory limit, in MiB', kind: 'limits', field: 'memoryBytes', unit: 2 ** 20 },
  { label: 'CPU reserved, in cores', kind: 'reservations', field: 'nanoCpus', unit: 1e9 },
  { label: 'Memory reserved, in MiB', kind: 'reservations', field: 'memoryBytes', unit: 2 ** 20 },
]);

/** @template T @param {Props<T[]> & {noun: string, blank: T, Entry: unknown}} props */
const List = ({ value: entries, onChange, noun, blank, Entry }) => html`
  ${entries.map(
    (entry, index) => html`
      <div class="entry">
        <${Entry} position=${index + 1} value=${entry} onChange=${(/** @type {T} */ next) => onChange(entries.with(index, next))} />
        <button type="button" aria-label="Remove ${noun} ${index + 1}" onClick=${() => onChange(entries.toSpliced(index, 1))}>×</button>
      </div>`,
  )}
  <button type="button" onClick=${() => onChange([...entries, blank])}>Add a ${noun}</button>`;

/** @param {Props<string[]>} props */
export const Variables = (props) => html`
  <small class="muted">Viewers can read these values. For a password, name one of the service's secrets: <code>PASSWORD={{secret "db"}}</code></small>
  <${List} ...${props} noun="variable" blank="" Entry=${Variable} />`;

/** A value may have several lines. @param {Props<string> & {position: number}} props */
const Variable = ({ position, value, onChange }) => html`
  <textarea aria-label="Variable ${position}" placeholder="NAME=value" rows=${value.split('\n').length} value=${value} spellcheck=${false}
    autocapitalize="off" onInput=${(/** @type {InputEvent} */ event) => onChange(event.currentTarget.value)} />`;

/** @param {Props<Wire.Sent<Wire.ResourceRequirements> | undefined>} props */
export function Resources({ value, onChange }) {
  // The fields keep the typed text, such as "0.0", which the amounts cannot express.
  const [initial] = useState(value);
  return html`
    <div class="fields pairs">
      ${AMOUNTS.map(({ label, kind, field, unit }) => {
        function typed(/** @type {InputEvent} */ { currentTarget: input }) {
          onChange({ ...value, [kind]: { ...value?.[kind], [field]: `${Math.round(Number(input.value) * unit)}` } });
        }
        return html`
          <${Field} label=${label} type="number" min="0" max="1000000000" step="any" placeholder="none"
            defaultValue=${Number((number(initial?.[kind]?.[field]) / unit).toFixed(3)) || ''} onInput=${typed} />`;
      })}
    </div>`;
}

/** @param {Props<Wire.PortConfig[]>} props */
export const Ports = (props) => html`<${List} ...${props} noun="port" blank=${NEW_PORT} Entry=${Port} />`;

/** @param {Props<Wire.PortConfig>} props */
function Port({ value, onChange }) {
  const port = (/** @type {'publishedPort' | 'targetPort'} */ field) => ({
    type: 'number',
    min: 1,
    max: HIGHEST_PORT,
    value: value[field] || '',
    onInput: (/** @type {InputEvent} */ event) => onChange({ ...value, [field]: Number(event.currentTarget.value) }),
  });
  const choice = (/** @type {'protocol' | 'publishMode'} */ field, /** @type {string[]} */ options) => html`
    <select value=${value[field]} onChange=${(/** @type {InputEvent} */ event) => onChange({ ...value, [field]: event.currentTarget.value })}>
      ${options.map((option) => html`<option value=${option}>${words(option)}</option>`)}
    </select>`;
  return html`
    <div class="fields">
      <${Field} label="Published port" placeholder="any" ...${port('publishedPort')} />
      <${Field} label="Port in the task" required ...${port('targetPort')} />
      <label class="field">Protocol${choice('protocol', ['TCP', 'UDP', 'SCTP'])}</label>
      <label class="field">Mode${choice('publishMode', ['INGRESS', 'HOST'])}</label>
    </div>`;
}
