import { html, useState } from '../lib/preact.js';
import { count } from './format.js';
import { Icon } from './icon.js';
import { link } from './links.js';
import { href } from './route.js';
import { Command, Text } from './text.js';

/** @typedef {import('./overview.js').Concern} Concern */

const FOLDED = 4;

/** What needs attention, with the reason and the next step. @param {{concerns: Concern[], total?: number}} props */
export function Concerns({ concerns, total = concerns.length }) {
  const [all, setAll] = useState(false);
  if (!concerns.length) return null;
  return html`
    <ul class="concerns card" aria-label="Needs attention">
      ${(all ? concerns : concerns.slice(0, FOLDED)).map((concern) => html`<${Item} concern=${concern} />`)}
      ${
        concerns.length > FOLDED &&
        html`
          <li class="row muted">
            <button aria-expanded=${all} onClick=${() => setAll(!all)}>
              ${all ? 'Show fewer' : `Show ${concerns.length - FOLDED} more`}
            </button>
            ${total > concerns.length && `${count(total)} in all; these are the most severe.`}
          </li>`
      }
    </ul>`;
}

/** @param {{concern: Concern}} props */
function Item({ concern }) {
  const tone = concern.severity === 'CRITICAL' ? 'bad' : 'warn';
  const name = concern.id
    ? link(concern.kind, concern.id, concern.name)
    : html`<${Text} value=${concern.name || concern.kind} />`;
  return html`
    <li class="concern ${tone}">
      <${Icon} name=${tone} /><span class="unseen">${concern.severity.toLowerCase()}</span>
      <div><strong>${name}</strong>: <${Text} value=${concern.reason} /></div>
      <p class="muted">
        <${Text} value=${concern.nextStep} />${' '}
        ${concern.taskId && html`<a href=${href('tasks', concern.taskId)}>Show a task</a>${' '}`}
        ${concern.command && html`<${Command} value=${concern.command} />`}
      </p>
    </li>`;
}
