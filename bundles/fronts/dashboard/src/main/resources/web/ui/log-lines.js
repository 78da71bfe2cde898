// Reads the output of tasks.
import { call, open, toBytes, watch } from '../api.js';
import { useEffect, useRef, useState } from '../lib/preact.js';
import { firstFailure, taskName } from './overview.js';
import { visible } from './text.js';

/** @typedef {{serviceIds?: string[], taskIds?: string[]}} Selector */
/** @typedef {{number: number, taskId: string, serviceId: string, time?: string, stderr: boolean, text: string}} Line */
/** @typedef {{from: string, until: string}} Range local times, or empty */
/** @typedef {{name: string, specVersion: number, firstFailure?: string}} Origin */

const KEPT_LINES = 2000;
const LINE_LENGTH = 2000;
const DRAW_MILLIS = 100;
const COLOURS = new RegExp(`${String.fromCharCode(0x1b)}\\[[0-9;:]*m`, 'g');
const decoder = new TextDecoder();
let lastLine = 0;

/** The `tail` that asks for the last lines of each task. @param {number} lines */
export const last = (lines) => -lines - 1;

/** @param {Range} range */
const since = ({ from }) => (Date.parse(from) ? new Date(from).toISOString() : undefined);

/** Whether the message is no output, but says which output is missing. @param {Wire.LogMessage} message */
const isGap = ({ attrs }) => attrs.some(({ key }) => key === 'osmia.missing');

/** The lines of tasks among the messages. The API has no end of a range. @param {Wire.LogMessage[]} messages @param {Range} range */
export const within = (messages, { until }) =>
  messages.filter((message) => !isGap(message) && !(Date.parse(message.timestamp) > Date.parse(until)));

/** @param {Wire.LogMessage[]} messages */
export const gapsIn = (messages) => messages.filter(isGap).map(({ data }) => decoder.decode(toBytes(data)).trim());

/** The manager's reasons as one notice, with the names of nodes. @param {Set<string>} gaps */
async function incomplete(gaps) {
  let text = [...gaps].map((gap) => gap.replace(/^warning: .*reasons: /, '')).join('; ');
  for (const nodeId of new Set(text.match(/(?<=node )[a-z0-9]{25}/g))) {
    const node = await call('Control/GetNode', { nodeId }).catch(() => null);
    text = text.replaceAll(nodeId, () => node?.node.description?.hostname ?? nodeId);
  }
  return text && `Some output is missing: ${text}`;
}

/**
 * Saves all lines of the range as a file, as the tasks wrote them. If some are missing, its last line says so.
 * @param {Selector} selector @param {Range} range
 * @returns {Promise<string>} that notice, or nothing
 */
export async function download(selector, range) {
  /** @type {Map<string, Promise<Origin>>} */
  const origins = new Map();
  /** @type {Promise<Blob>[]} */
  const parts = [];
  /** @type {Set<string>} */
  const gaps = new Set();
  /** @param {Wire.LogMessage[]} lines */
  async function toBlob(lines) {
    const texts = [];
    for (const { context, timestamp, data } of lines) {
      if (!origins.has(context.taskId)) origins.set(context.taskId, origin(context.taskId));
      texts.push(`${timestamp ?? '-'} ${(await origins.get(context.taskId))?.name} `, toBytes(data));
    }
    return new Blob(texts);
  }
  /** @type {Error | null} */
  const error = await new Promise((onEnd) => {
    const logs = open('Logs/SubscribeLogs', {
      onMessage({ messages }) {
        for (const gap of gapsIn(messages)) gaps.add(gap);
        parts.push(toBlob(within(messages, range)));
      },
      onEnd,
    });
    logs.send({ selector, options: { since: since(range) } });
    logs.end();
  });
  if (error) gaps.add(error.message);
  const notice = await incomplete(gaps);
  const file = new Blob([...(await Promise.all(parts)), notice && `${notice}\n`]);
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(file), download: 'output.log' });
  link.click();
  URL.revokeObjectURL(link.href);
  return notice;
}

/** @param {Selector} selector @param {number} tasks @param {Range} range */
export function useLines(selector, tasks, range) {
  const [lines, setLines] = useState(/** @type {Line[]} */ ([]));
  const [problem, setProblem] = useState('');
  const perTask = range.from || range.until ? Infinity : Math.ceil(KEPT_LINES / 4 / Math.max(1, tasks));
  useEffect(() => setLines([]), [range.from, range.until]);
  // The stream ends when no task is left, so it is opened again when tasks return.
  useEffect(() => {
    /** @type {Line[]} */
    let kept = [];
    let timer = 0;
    function draw() {
      timer = 0;
      kept = kept.slice(-KEPT_LINES);
      setLines([...kept]);
    }
    /** @type {Set<string>} */
    const gaps = new Set();
    let cancelled = false;
    /** @param {string[]} found */
    function report(found) {
      for (const gap of found) gaps.add(gap);
      if (found.length) incomplete(gaps).then((notice) => cancelled || setProblem(notice));
    }
    setProblem('');

    const tail = perTask === Infinity ? 0 : last(perTask);
    const options = { follow: !range.until, since: since(range), tail };
    const cancel = watch(
      'Logs/SubscribeLogs',
      { selector, options },
      (message, first) => {
        if (first) {
          kept = [];
          gaps.clear();
          setProblem('');
        }
        report(gapsIn(message.messages));
        kept.push(...within(message.messages, range).slice(-KEPT_LINES).map(toLine));
        timer ||= setTimeout(draw, DRAW_MILLIS);
      },
      (error) => report(error ? [error.message] : []),
    );
    return () => {
      cancelled = true;
      cancel();
      clearTimeout(timer);
    };
  }, [JSON.stringify(selector), tasks > 0, range.from, range.until]);
  return { lines, problem, mayLackOlder: lines.length >= KEPT_LINES || mostOfOneTask(lines) >= perTask };
}

/** @param {Line[]} lines */
function mostOfOneTask(lines) {
  const counts = new Map();
  for (const { taskId } of lines) counts.set(taskId, (counts.get(taskId) ?? 0) + 1);
  return Math.max(0, ...counts.values());
}

/**
 * @param {Wire.LogMessage} message
 * @returns {Line}
 */
export const toLine = ({ context, timestamp, stream, data }) => ({
  number: ++lastLine,
  taskId: context.taskId,
  serviceId: context.serviceId,
  time: timestamp,
  stderr: stream === 'LOG_STREAM_STDERR',
  text: visible(
    decoder
      .decode(toBytes(data))
      .replace(/\r?\n$/, '')
      .replace(COLOURS, ''),
    LINE_LENGTH,
  ),
});

/** Names such as web.1 by task id. @param {Line[]} lines */
export function useTaskNames(lines) {
  const [names, setNames] = useState(/** @type {Record<string, Origin>} */ ({}));
  const asked = useRef(new Set()).current;
  useEffect(() => {
    for (const { taskId } of lines) {
      if (asked.has(taskId)) continue;
      asked.add(taskId);
      origin(taskId).then((name) => setNames((old) => ({ ...old, [taskId]: name })));
    }
  }, [lines]);
  return names;
}

/** @param {string} taskId @returns {Promise<Origin>} */
const origin = (taskId) =>
  call('Control/GetTask', { taskId }).then(
    ({ task }) => ({
      name: taskName(task),
      specVersion: Number(task.specVersion?.index),
      firstFailure: firstFailure(task),
    }),
    () => ({ name: taskId.slice(0, 12), specVersion: 0 }),
  );
