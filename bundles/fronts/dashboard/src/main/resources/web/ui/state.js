import { html } from '../lib/preact.js';
import { words } from './format.js';
import { Icon } from './icon.js';
import { Text } from './text.js';

/** @typedef {'good' | 'busy' | 'warn' | 'bad' | 'idle'} Tone */

/** @type {Record<string, Tone>} */
const TASK_TONES = {
  NEW: 'warn',
  PENDING: 'warn',
  RUNNING: 'good',
  COMPLETE: 'idle',
  SHUTDOWN: 'idle',
  REMOVE: 'idle',
  FAILED: 'bad',
  REJECTED: 'bad',
  ORPHANED: 'bad',
};

/** A state as a shape, a colour and a word. @param {{tone: Tone, children: unknown}} props */
export const State = ({ tone, children }) =>
  html`<span class="state ${tone}"><${Icon} name=${tone} /><span class="clip">${children}</span></span>`;

/** @param {string} state a TaskState @returns {Tone} */
export const taskTone = (state) => TASK_TONES[state] ?? 'busy';

/** SwarmKit's READY means that a task could start, and is not the condition "ready". @param {string} state a TaskState */
export const stateWord = (state) => (state === 'READY' ? 'prepared' : words(state));

/** @param {{state?: string}} props */
export const TaskState = ({ state = 'NEW' }) => html`<${State} tone=${taskTone(state)}>${stateWord(state)}<//>`;

/** The tones of the manager's words; all others are warnings. @type {Record<string, Tone | undefined>} */
const CONDITION_TONES = { ready: 'good', starting: 'busy', stopping: 'busy', standby: 'idle' };

/** For an ended task, the state says how it has ended. @param {{value?: string, state?: string}} props */
export const TaskCondition = ({ value, state }) =>
  value && value !== 'ended'
    ? html`<${State} tone=${CONDITION_TONES[value] ?? 'warn'}>${value}<//>`
    : html`<${TaskState} state=${state} />`;

/** @param {{state?: string, availability?: string}} props */
export function NodeState({ state = 'UNKNOWN', availability = 'ACTIVE' }) {
  if (state !== 'READY') return html`<${State} tone=${state === 'DOWN' ? 'bad' : 'warn'}>${words(state)}<//>`;
  if (availability === 'ACTIVE') return html`<${State} tone="good">ready<//>`;
  return html`<${State} tone="idle">${availability === 'DRAIN' ? 'drained' : 'paused'}<//>`;
}

/** A message in a coloured box. @param {{tone: Tone, children: unknown}} props */
export const Notice = ({ tone, children }) => html`
  <div class="notice ${tone}" role=${tone === 'bad' ? 'alert' : 'status'}><${Icon} name=${tone} /><div>${children}</div></div>`;

/** The errors of a table's rows, which a cell would cut. Equal ones are joined. @param {{failures: [name: string, error: string][]}} props */
export const Failures = ({ failures }) =>
  [
    ...Map.groupBy(
      failures.filter(([, error]) => error),
      ([, error]) => error,
    ),
  ].map(
    ([error, same]) => html`
      <${Notice} tone="bad">
        <strong><${Text} value=${same.map(([name]) => name).join(', ')} /></strong>: <${Text} value=${error} limit=${1000} />
      <//>`,
  );
