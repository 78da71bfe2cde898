// The API as hooks. Each keeps its last data while the connection is lost, and resumes by itself.
import { call, connection, onConnection, watch } from '../api.js';
import { useEffect, useMemo, useState } from '../lib/preact.js';
import { byName } from './format.js';

/** @template T @typedef {{data?: T, error?: import('../api.js').ApiError}} Live */

const RETRY_MILLIS = 1000;

export function useConnection() {
  const [current, setCurrent] = useState(connection);
  useEffect(() => {
    setCurrent(connection());
    return onConnection(setCurrent);
  }, []);
  return current;
}

export const useOperator = () => useConnection().user?.role === 'operator';

/** False for the members of teams. */
export const useWholeCluster = () => !useConnection().user?.teams;

/** Whether the user may change the services that it sees. */
export const useDeployer = () => ['deployer', 'operator'].includes(useConnection().user?.role ?? '');

/**
 * The last message of a stream, or what `reduce` makes of all messages. After a change of the request, the old data stays until
 * the new data arrives.
 * @template {Wire.Method} M
 * @template [T=Wire.Answer<M>]
 * @param {M} method @param {Wire.Request<M>} request
 * @param {(data: T | undefined, message: Wire.Answer<M>) => T} reduce gets no data with the first message of each attempt
 * @returns {Live<T>}
 */
export function useStream(method, request, reduce = (_, message) => /** @type {T} */ (message)) {
  const [live, setLive] = useState(/** @type {Live<T>} */ ({}));
  useEffect(
    () =>
      watch(
        method,
        request,
        (message, first) => setLive((old) => ({ data: reduce(first ? undefined : old.data, message) })),
        (error) => error && setLive({ error }),
      ),
    [method, JSON.stringify(request)],
  );
  return live;
}

/** @template {{id: string}} T @param {Map<string, T> | undefined} old @param {{changed: T[], removed: string[]}} message */
function merged(old, message) {
  const items = new Map(old);
  for (const item of message.changed) items.set(item.id, item);
  for (const id of message.removed) items.delete(id);
  return items;
}

/** @template T @param {Live<Map<string, T>>} live @param {(item: T) => string} name @returns {Live<T[]>} */
function useSorted(live, name) {
  return useMemo(
    () => ({ ...live, data: live.data && [...live.data.values()].sort((a, b) => byName(name(a), name(b))) }),
    [live],
  );
}

/** By name. @param {Wire.Request<'Overviews/WatchNodes'>} request @returns {Live<Wire.NodeSummary[]>} */
export const useNodes = (request = {}) =>
  useSorted(useStream('Overviews/WatchNodes', request, merged), (node) => node.hostname);

/** By name. @param {Wire.Request<'Overviews/WatchServices'>} request @returns {Live<Wire.ServiceSummary[]>} */
export const useServices = (request = {}) =>
  useSorted(useStream('Overviews/WatchServices', request, merged), (service) => service.name);

/**
 * The answer to a call, which is made again when `trigger` changes, and every `period` milliseconds while the page is visible.
 * @template {Wire.Method} M
 * @param {M} method @param {Wire.Request<M>} request @param {unknown} [trigger] @param {number} [period]
 * @returns {Live<Wire.Answer<M>>}
 */
export const useCall = (method, request, trigger, period) =>
  useAnswer(() => call(method, request), [method, JSON.stringify(request), trigger], period);

const ownChanges = new EventTarget();

/** Repeats the periodic calls at once, so that the user's own change shows without delay. */
export const announceChange = () => ownChanges.dispatchEvent(new Event('change'));

/**
 * As {@link useCall}, for any request. It is made again when one of the inputs changes.
 * @template T
 * @param {() => Promise<T>} request @param {unknown[]} inputs @param {number} [period]
 * @returns {Live<T>}
 */
export function useAnswer(request, inputs, period) {
  const [changes, setChanges] = useState(0);
  const [live, setLive] = useState(/** @type {Live<T>} */ ({}));
  useEffect(() => {
    let timer = 0;
    let wanted = true;
    async function ask() {
      /** @type {Live<T>} */
      const answer = await request().then(
        (data) => ({ data }),
        (error) => ({ error }),
      );
      if (!wanted) return;
      const transient = answer.error?.code === 'UNAVAILABLE';
      setLive((old) => (transient && old.data ? old : answer));
      if (transient || period) timer = setTimeout(repeat, period ?? RETRY_MILLIS);
    }
    function repeat() {
      if (document.hidden) timer = setTimeout(repeat, RETRY_MILLIS);
      else ask();
    }
    const changed = () => setChanges(changes + 1);
    if (period) ownChanges.addEventListener('change', changed);
    ask();
    return () => {
      ownChanges.removeEventListener('change', changed);
      wanted = false;
      clearTimeout(timer);
    };
  }, [...inputs, changes]);
  return live;
}

/** A trigger for `useCall` that changes with each event of a kind, and after a lost connection. @param {string} kind */
export function useChanges(kind) {
  const [changes, setChanges] = useState(0);
  useEffect(
    () =>
      watch('Overviews/WatchEvents', {}, ({ events }, first) => {
        if (first || events.some((event) => event.kind === kind)) setChanges((old) => old + 1);
      }),
    [kind],
  );
  return changes;
}
