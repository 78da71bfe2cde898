import { collect } from '../api.js';
import { html, useLayoutEffect, useMemo, useRef, useState } from '../lib/preact.js';
import { useCanaries } from './canaries.js';
import { clock, count, counted } from './format.js';
import { useAnswer } from './live.js';
import { download, gapsIn, last, toLine, useLines, useTaskNames, within } from './log-lines.js';
import { Checkbox, Empty, Search, Section, useFound } from './page.js';
import { href, useParameter } from './route.js';
import { Notice } from './state.js';
import { Text } from './text.js';

/** @typedef {import('./log-lines.js').Selector} Selector */
/** @typedef {import('./log-lines.js').Line} Line */

const FIRST = 'first failure';
const MOST_TASKS = 200;

const LAST_LINES = 12;
const LAST_LINES_MILLIS = 5000;

/**
 * The output of tasks, with follow and search.
 * @param {{selector: Selector, tasks?: number, command?: string}} props tasks: how many tasks the selector has at present
 */
export function Logs({ selector, tasks = 1, command }) {
  if (tasks <= MOST_TASKS) return html`<${Output} selector=${selector} tasks=${tasks} />`;
  return html`<${Empty} title="This page follows up to ${MOST_TASKS} tasks" command=${command}>Open one task, or type:<//>`;
}

/** @param {{selector: Selector, tasks: number}} props */
function Output({ selector, tasks }) {
  const [from, setFrom] = useParameter('from');
  const [until, setUntil] = useParameter('until');
  const [failure, setFailure] = useState('');
  const { lines, problem, mayLackOlder } = useLines(selector, tasks, { from, until });
  const [saving, setSaving] = useState(false);
  async function save() {
    setSaving(true);
    setFailure(await download(selector, { from, until }).catch((error) => `Nothing was saved: ${error.message}`));
    setSaving(false);
  }
  // While the reader does not follow, the lines stand still.
  const [held, setHeld] = useState(/** @type {Line[] | null} */ (null));
  useLayoutEffect(() => setHeld(null), [from, until]);
  const names = useTaskNames(selector.taskIds ? [] : lines);
  const all = held ?? lines;
  const firstFailures = new Set(Object.values(names).map((origin) => origin.firstFailure));
  const canaries = useCanaries();
  function mark(/** @type {Line} */ line) {
    if (firstFailures.has(line.taskId)) return FIRST;
    const update = canaries.get(line.serviceId);
    return update && names[line.taskId]?.specVersion >= update.newFrom ? update.word : undefined;
  }
  const found = useFound(all, (line) => [line.text, names[line.taskId]?.name, mark(line)]);
  const find = useParameter('find')[0].trim();
  const panel = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (!held) panel.current?.scrollTo(0, panel.current.scrollHeight);
  });
  function scrolled(
    /** @type {{currentTarget: HTMLElement}} */ { currentTarget: { scrollHeight, scrollTop, clientHeight } },
  ) {
    if (!held && scrollHeight - scrollTop - clientHeight > 40) setHeld(lines);
  }
  const nothing = from || until ? 'No output in this time range.' : 'No output yet.';
  const tools = html`
    <span class="muted" role="status">${find && `${count(found.length)} of ${counted(all.length, 'line')}`}</span>
    <${Checkbox} checked=${!held} onChange=${(/** @type {boolean} */ follow) => setHeld(follow ? null : lines)}>Follow<//>
    <${Moment} label="From" value=${from} onChange=${setFrom} /><${Moment} label="Until" value=${until} onChange=${setUntil} />
    <${Search} label="Search the lines" />
    <button onClick=${save} disabled=${saving}>${saving ? 'Downloading…' : 'Download'}</button>`;
  return html`
    <${Section} title="Output" tools=${tools}>
      ${(failure || problem) && html`<${Notice} tone="warn"><${Text} value=${failure || problem} /><//>`}
      ${mayLackOlder && html`<p class="muted">Only the last lines are shown and searched. Choose a shorter time range, or download them.</p>`}
      <div class="log card mono" role="log" aria-label="Output" aria-live="off" tabindex="0" ref=${panel} onScroll=${scrolled}>
        ${found.map((line) => html`<${LogLine} key=${line.number} line=${line} name=${names[line.taskId]?.name} mark=${mark(line)} find=${find} />`)}
        ${!found.length && html`<div class="muted">${all.length ? 'No line matches.' : nothing}</div>`}
      </div>
    <//>`;
}

/** @param {{label: string, value: string, onChange: (value: string) => void}} props */
const Moment = ({ label, value, onChange }) => html`
  <label>${label}<input type="datetime-local" value=${value} onChange=${(/** @type {{target: HTMLInputElement}} */ { target }) => onChange(target.value)} /></label>`;

/** The end of a task's output. @param {{taskId: string, running: boolean}} props */
export function LastLines({ taskId, running }) {
  const request = { selector: { taskIds: [taskId] }, options: { tail: last(LAST_LINES) } };
  async function read() {
    const messages = (await collect('Logs/SubscribeLogs', request)).flatMap((part) => part.messages);
    const [gap] = gapsIn(messages);
    if (gap) throw new Error(gap);
    return within(messages, { from: '', until: '' }).slice(-LAST_LINES).map(toLine);
  }
  const { data, error } = useAnswer(read, [taskId, running], running ? LAST_LINES_MILLIS : undefined);
  const instead = error
    ? `The output cannot be read: ${error.message}`
    : data
      ? 'The task has written nothing.'
      : 'Loading…';
  return html`
    <div class="log last mono">
      ${data?.length ? data.map((line) => html`<${LogLine} line=${line} find="" />`) : html`<div class="muted"><${Text} value=${instead} /></div>`}
    </div>
    ${data && data.length >= LAST_LINES && html`<a href=${href('tasks', taskId, 'logs')}>Earlier lines</a>`}`;
}

/** @param {{line: Line, name?: string, mark?: string, find: string}} props */
function LogLine({ line, name, mark, find }) {
  return useMemo(() => {
    const parts = find
      ? line.text.split(new RegExp(`(${find.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')})`, 'i'))
      : [line.text];
    return html`
      <div class=${line.stderr ? 'stderr' : ''}>
        ${line.time && html`<time datetime=${line.time}>${clock(line.time)}</time>`}
        ${name && html`<a tabindex="-1" href=${href('tasks', line.taskId)}><${Text} value=${name} /></a>`}
        ${mark && html`<span class="badge ${mark === FIRST ? 'bad' : 'busy'}">${mark}</span>`}
        ${line.stderr && html`<span class="stream">stderr</span>`}
        <bdi>${parts.map((part, index) => (index % 2 ? html`<mark>${part}</mark>` : part))}</bdi>
      </div>`;
  }, [line, name, mark, find]);
}
