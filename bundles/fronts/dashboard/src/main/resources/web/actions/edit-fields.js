// The fields for parts of a service's spec.
import { html, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { words } from '../ui/format.js';
import { Field } from './form.js';

/** @template T @typedef {{value: T, onChange: (value: T) => void}} Props */
/** @typedef {{currentTarget: HTMLInputElement}} InputEvent */

const HIGHEST_PORT = 65_535;
const NEW_PORT = { protocol: 'TCP', publishMode: 'INGRESS' };
export const ASSIGNMENT = /^[^\s=]+=/;

/** @template T @param {Props<T[]> & {noun: string, blank: T, Entry: unknown}} props */
function List({ value: entries, onChange, noun, blank, Entry }) {
  const [focus, setFocus] = useState({ index: -1 });
  const focused = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => focused.current?.querySelector('textarea')?.focus(), [focus]);
  /** Puts several entries in the place of one, and moves the focus to the last. @param {number} index @param {T[]} parts */
  function split(index, parts) {
    onChange(entries.toSpliced(index, 1, ...parts));
    setFocus({ index: index + parts.length - 1 });
  }
  return html`
    ${entries.map(
      (entry, index) => html`
        <div class="entry" ref=${index === focus.index ? focused : undefined}>
          <${Entry} position=${index + 1} value=${entry} onChange=${(/** @type {T} */ next) => onChange(entries.with(index, next))}
            onSplit=${(/** @type {T[]} */ parts) => split(index, parts)} />
          <button type="button" aria-label="Remove ${noun} ${index + 1}" onClick=${() => onChange(entries.toSpliced(index, 1))}>×</button>
        </div>`,
    )}
    <button type="button" onClick=${() => onChange([...entries, blank])}>Add a ${noun}</button>`;
}

/** @param {Props<string[]>} props */
export const Variables = (props) => html`
  <small class="muted">
    Enter starts a new variable; Shift+Enter adds a line to a value. For a password, refer to one of the service's secrets:
    ${' '}<code>PASSWORD={{secret "db"}}</code>
  </small>
  <${List} ...${props} noun="variable" blank="" Entry=${Variable} />`;

/** @param {Props<string> & {position: number, onSplit: (variables: string[]) => void}} props */
function Variable({ position, value, onChange, onSplit }) {
  function pressed(/** @type {KeyboardEvent} */ event) {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    if (value) onSplit([value, '']);
  }
  /** Pasted lines are separate variables if each is one. Others, such as those of a certificate, stay one value. */
  function typed(/** @type {InputEvent & {inputType: string}} */ { currentTarget: { value: text }, inputType }) {
    const lines = text.split('\n').filter((line) => line.trim());
    const pasted = inputType !== 'insertLineBreak' && text.includes('\n') && !value.includes('\n');
    const separate = lines.length === 1 || (lines.length > 1 && lines.every((line) => ASSIGNMENT.test(line)));
    if (pasted && separate) onSplit(lines);
    else onChange(text);
  }
  return html`
    <textarea aria-label="Variable ${position}" placeholder="NAME=value" rows=${value.split('\n').length} value=${value} spellcheck=${false}
      autocapitalize="off" onKeyDown=${pressed} onInput=${typed} />`;
}

/** @param {Props<string> & {label: string}} props */
export function Amount({ label, value, onChange }) {
  // The field keeps its own text: while that is incomplete, such as "0.", it has no value.
  const [initial] = useState(value);
  return html`
    <${Field} label=${label} type="number" min="0" max="1000000000" step="any" placeholder="none" defaultValue=${initial}
      onInput=${(/** @type {InputEvent} */ event) => onChange(event.currentTarget.value)} />`;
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
      <${Field} label="Target port" required ...${port('targetPort')} />
      <label class="field">Protocol${choice('protocol', ['TCP', 'UDP', 'SCTP'])}</label>
      <label class="field">Mode${choice('publishMode', ['INGRESS', 'HOST'])}</label>
    </div>`;
}
