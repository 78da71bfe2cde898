import { html } from '../lib/preact.js';
import { count } from './format.js';
import { Text } from './text.js';

const MOST = 50;

/** @param {{fields: Wire.FieldChange[]}} props */
export const Changes = ({ fields }) => html`
  <ul class="changes mono">
    ${fields.slice(0, MOST).map(
      ({ path, before, after }) => html`
        <li>
          <span class="muted"><${Text} value=${path} /></span>
          ${before && html`<del class="bad"><${Text} value=${before} /></del>`}
          ${after && html`<ins class="good"><${Text} value=${after} /></ins>`}
        </li>`,
    )}
    ${fields.length > MOST && html`<li class="muted">and ${count(fields.length - MOST)} more</li>`}
  </ul>`;

/**
 * The differences of two messages in their JSON form.
 * @param {unknown} before @param {unknown} after
 * @returns {Wire.FieldChange[]}
 */
export function differences(before, after, path = '') {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  const [old, next] = [entries(before), entries(after)];
  if (!old.size && !next.size) return [{ path, before: text(before), after: text(after) }];
  const list = Array.isArray(before ?? after);
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((key) =>
    differences(old.get(key), next.get(key), list ? `${path}[${key}]` : path ? `${path}.${key}` : key),
  );
}

/** @param {unknown} value */
const entries = (value) => new Map(value && typeof value === 'object' ? Object.entries(value) : []);

/** @param {unknown} value */
const text = (value) => (typeof value === 'string' && value ? value : JSON.stringify(value));
