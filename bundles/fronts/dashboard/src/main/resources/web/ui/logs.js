import { call, collect, toBytes, watch } from '../api.js';
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from '../lib/preact.js';
import { useCanaries } from './canaries.js';
import { clock, count, counted } from './format.js';
import { hue } from './links.js';
import { useAnswer } from './live.js';
import { taskName } from './overview.js';
import { Checkbox, Empty, Search, Section, useFound } from './page.js';
import { href, useParameter } from './route.js';
import { byTime } from './sorting.js';
import { Notice } from './state.js';
import { Text, visible } from './text.js';

/** @typedef {{serviceIds?: string[], taskIds?: string[]}} Selector */
/** @typedef {{number: number, taskId: string, serviceId: string, time?: string, stderr: boolean, text: string}} Line */

const KEPT_LINES = 2000;
const LINE_LENGTH = 2000;
const MOST_TASKS = 200;
const DRAW_MILLIS = 100;
const LAST_LINES = 12;
const LAST_LINES_MILLIS = 5000;
const decoder = new TextDecoder();
let lastLine = 0;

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
  const { lines, problem } = useLines(selector, tasks);
  // While the reader does not follow, the lines stand still.
  const [held, setHeld] = useState(/** @type {Line[] | null} */ (null));
  const all = held ?? lines;
  const names = useTaskNames(selector.taskIds ? [] : all);
  const canaries = useCanaries();
  function mark(/** @type {Line} */ line) {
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
  const tools = html`
    <span class="muted" role="status">${find && `${count(found.length)} of ${counted(all.length, 'line')}`}</span>
    <${Checkbox} checked=${!held} onChange=${(/** @type {boolean} */ follow) => setHeld(follow ? null : lines)}>Follow<//>
    <${Search} label="Search the lines" />`;
  return html`
    <${Section} title="Output" tools=${tools}>
      ${problem && html`<${Notice} tone="warn"><${Text} value=${problem} /><//>`}
      <div class="log card mono" role="log" aria-label="Output" aria-live="off" tabindex="0" ref=${panel} onScroll=${scrolled}>
        ${found.map((line) => html`<${LogLine} key=${line.number} line=${line} name=${names[line.taskId]?.name} mark=${mark(line)} find=${find} />`)}
        ${!found.length && html`<div class="muted">${all.length ? 'No line matches.' : 'No output yet.'}</div>`}
      </div>
    <//>`;
}

/** The end of a task's output. @param {{taskId: string, running: boolean}} props */
export function LastLines({ taskId, running }) {
  const request = { selector: { taskIds: [taskId] }, options: { tail: last(LAST_LINES) } };
  const read = async () =>
    (await collect('Logs/SubscribeLogs', request)).flatMap(({ messages }) => messages.map(toLine));
  const { data, error } = useAnswer(read, [taskId, running], running ? LAST_LINES_MILLIS : undefined);
  const instead = error
    ? `The output cannot be read: ${error.message}`
    : data
      ? 'The task has written nothing.'
      : 'Loading…';
  return html`
    <div class="log last mono">
      ${data?.length ? data.map((line) => html`<${LogLine} line=${line} find="" />`) : html`<div class="muted"><${Text} value=${instead} /></div>`}
    </div>`;
}

/** The `tail` that asks for the last lines of each task. @param {number} lines */
const last = (lines) => -lines - 1;

/** @param {{line: Line, name?: string, mark?: string, find: string}} props */
function LogLine({ line, name, mark, find }) {
  return useMemo(() => {
    const swatch = html`<span class="swatch ${hue(line.serviceId)}" />`;
    const parts = find
      ? line.text.split(new RegExp(`(${find.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')})`, 'i'))
      : [line.text];
    return html`
      <div class=${line.stderr ? 'stderr' : ''}>
        ${line.time && html`<time datetime=${line.time}>${clock(line.time)}</time>`}
        ${name && html`<a tabindex="-1" href=${href('tasks', line.taskId)}>${swatch}<${Text} value=${name} /></a>`}
        ${mark && html`<span class="badge busy">${mark}</span>`}
        ${line.stderr && html`<span class="stream">stderr</span>`}
        <bdi>${parts.map((part, index) => (index % 2 ? html`<mark>${part}</mark>` : part))}</bdi>
      </div>`;
  }, [line, name, mark, find]);
}

/** @param {Selector} selector @param {number} tasks */
function useLines(selector, tasks) {
  const [lines, setLines] = useState(/** @type {Line[]} */ ([]));
  const [problem, setProblem] = useState('');
  // The stream ends when no task is left, so it is opened again when tasks return.
  useEffect(() => {
    /** @type {Line[]} */
    let kept = [];
    let timer = 0;
    function draw() {
      timer = 0;
      // Each task sends its earlier lines in one piece.
      kept = byTime(kept).slice(-KEPT_LINES);
      setLines([...kept]);
    }
    setProblem('');
    const options = { follow: true, tail: last(Math.ceil(KEPT_LINES / 4 / Math.max(1, tasks))) };
    const cancel = watch(
      'Logs/SubscribeLogs',
      { selector, options },
      (message, first) => {
        if (first) kept = [];
        kept.push(...message.messages.slice(-KEPT_LINES).map(toLine));
        timer ||= setTimeout(draw, DRAW_MILLIS);
      },
      (error) => setProblem(error?.message ?? ''),
    );
    return () => {
      cancel();
      clearTimeout(timer);
    };
  }, [JSON.stringify(selector), tasks > 0]);
  return { lines, problem };
}

/**
 * @param {Wire.LogMessage} message
 * @returns {Line}
 */
const toLine = ({ context, timestamp, stream, data }) => ({
  number: ++lastLine,
  taskId: context.taskId,
  serviceId: context.serviceId,
  time: timestamp,
  stderr: stream === 'LOG_STREAM_STDERR',
  text: visible(decoder.decode(toBytes(data)).replace(/\r?\n$/, ''), LINE_LENGTH),
});

/** Names such as web.1 by task id. @param {Line[]} lines */
function useTaskNames(lines) {
  const [names, setNames] = useState(/** @type {Record<string, {name: string, specVersion: number}>} */ ({}));
  const asked = useRef(new Set()).current;
  useEffect(() => {
    for (const { taskId } of lines) {
      if (asked.has(taskId)) continue;
      asked.add(taskId);
      const short = taskId.slice(0, 12);
      call('Control/GetTask', { taskId })
        .then(
          ({ task }) => ({
            name: taskName(task),
            specVersion: Number(task.specVersion?.index),
          }),
          () => ({ name: short, specVersion: 0 }),
        )
        .then((name) => setNames((old) => ({ ...old, [taskId]: name })));
    }
  }, [lines]);
  return names;
}
