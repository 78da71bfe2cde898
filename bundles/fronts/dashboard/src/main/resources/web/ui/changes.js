import { html } from '../lib/preact.js';
import { bytes, cores, count } from './format.js';
import { Text } from './text.js';

const MOST = 50;

/** @param {{fields: Wire.FieldChange[]}} props */
export const Changes = ({ fields }) => html`
  <ul class="changes mono">
    ${fields.slice(0, MOST).map(
      ({ path, before, after }) => html`
        <li>
          <span class="muted"><${Text} value=${path} /></span>
          ${before && html`<del class="bad"><${Text} value=${shown(path, before)} /></del>`}
          ${after && html`<ins class="good"><${Text} value=${shown(path, after)} /></ins>`}
        </li>`,
    )}
    ${fields.length > MOST && html`<li class="muted">and ${count(fields.length - MOST)} more</li>`}
  </ul>`;

/** Adds the unit to an amount, and spells out line breaks. @param {string} path @param {string} value */
function shown(path, value) {
  if (/\.memory_?bytes$/i.test(path)) return `${value} (${bytes(value)})`;
  return /\.nano_?cpus$/i.test(path) ? `${value} (${cores(value)})` : value.replaceAll('\n', '\\n');
}

/**
 * The differences of two messages in their JSON form.
 * @param {unknown} before @param {unknown} after
 * @returns {Wire.FieldChange[]}
 */
export function differences(before, after, path = '') {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  const [old, next] = [entries(before, path), entries(after, path)];
  if (!old.size && !next.size) return [{ path, before: text(before), after: text(after) }];
  const list = Array.isArray(before ?? after);
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((key) =>
    differences(old.get(key), next.get(key), list ? `${path}[${key}]` : path ? `${path}.${key}` : key),
  );
}

/**
 * Environment variables are compared by name, so that a new one does not shift the others.
 * @param {unknown} value @param {string} path @returns {Map<string, unknown>}
 */
function entries(value, path) {
  if (Array.isArray(value) && path.endsWith('.env')) return new Map(value.map((entry) => [entry.split('=')[0], entry]));
  return new Map(value && typeof value === 'object' ? Object.entries(value) : []);
}

/** @param {unknown} value */
const text = (value) => (typeof value === 'string' && value ? value : JSON.stringify(value));
