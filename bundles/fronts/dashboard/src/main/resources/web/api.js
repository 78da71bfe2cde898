// The gRPC API of the cluster, over one WebSocket. Messages are the JSON form of the protobuf messages;
// protocol-types.js derives their types, the namespace Wire.
import { explained } from './refusals.js';

/** @typedef {{ name: string, role: 'viewer' | 'deployer' | 'operator', teams?: string[] }} User */
/**
 * @typedef {object} Connection
 * @property {'connecting' | 'open' | 'lost' | 'refused'} state `lost` is resumed; `refused` needs a new link
 * @property {User | null} user known from the first `open` on
 * @property {string} reason text for people, if refused
 */
/** @template T @typedef {{ onMessage: (message: T) => void, onEnd: (error: ApiError | null) => void }} Receiver */

const SESSION_ENDED = 4401;
const RETRY_MILLIS = 1000;
/** The manager sends a frame every two seconds. */
const SILENCE_MILLIS = 8000;
const LONG_SILENCE_MILLIS = 15000;
const BACKOFF_MILLIS = 60000;
const TRANSIENT = ['UNAVAILABLE', 'ABORTED', 'CANCELLED'];
const SIGN_OUT_MILLIS = 5000;

// The entries of the storage, which all tabs share.
const KEY = 'osmia-session-key';
/** A secret that all sessions of this browser have in common. It can only end them. */
const BROWSER = 'osmia-browser';
/** That secret after a sign-out, until the manager has confirmed it. */
const SIGNING_OUT = 'osmia-signing-out';

const SIGNED_OUT = "You have signed out. Run 'osmia dashboard' to get a new sign-in link.";
const SIGNED_OUT_OFFLINE =
  'You have signed out in this browser. The manager cannot be reached; this page ends the session there as soon as it can.';

export class ApiError extends Error {
  /** @param {string} code the name of a gRPC status code @param {string} message @param {string} reason a RefusalCode */
  constructor(code, message, reason = 'OTHER') {
    super(message);
    this.code = code;
    this.reason = reason;
  }
}

/** The connection was lost after the request was sent, so the manager may have carried it out. */
export class Unanswered extends ApiError {
  constructor() {
    super('UNAVAILABLE', 'The connection to the manager was lost before it answered.');
  }
}

/** @type {Connection} */
let current = { state: 'connecting', user: null, reason: '' };
/** @type {Set<(connection: Connection) => void>} */
const observers = new Set();
/** @type {Map<number, Receiver<any>>} */
const calls = new Map();
/** @type {WebSocket | null} */
let socket = null;
/** Frames that wait for the first connection. @type {string[]} */
let queued = [];
let lastId = 0;
/** The calls that still take input, such as terminals. A new connection cannot resume them. @type {Set<number>} */
const interactive = new Set();
let lastLoss = -Infinity;

export const connection = () => current;

/** @param {(connection: Connection) => void} observer @returns {() => void} ends the observation */
export function onConnection(observer) {
  observers.add(observer);
  return () => observers.delete(observer);
}

/** @param {Partial<Connection>} change */
function announce(change) {
  current = { ...current, ...change };
  for (const observer of [...observers]) observer(current);
}

/** @param {object} frame */
function transmit(frame) {
  if (current.state === 'open') socket?.send(JSON.stringify(frame));
  else if (current.state === 'connecting') queued.push(JSON.stringify(frame));
}

/** @param {number} id @param {ApiError | null} error */
function finish(id, error) {
  const receiver = calls.get(id);
  calls.delete(id);
  interactive.delete(id);
  receiver?.onEnd(error);
}

const disconnected = () =>
  new ApiError('UNAVAILABLE', 'There is no connection to the manager. Try again when it is back.');

/** @param {{id: number, user?: User, code?: string, description: string, reason: string, message: unknown}} frame */
function receive(frame) {
  if (current.state === 'refused') return;
  if (frame.user) {
    for (const text of queued) socket?.send(text);
    queued = [];
    announce({ state: 'open', user: frame.user });
  } else if (frame.code) {
    const { id, code, reason, description } = frame;
    finish(id, code === 'OK' ? null : new ApiError(code, explained(reason, description), reason));
  } else {
    calls.get(frame.id)?.onMessage(frame.message);
  }
}

/** A recent loss may mean a slow link, on which one large frame takes longer than the short limit. */
function silenceLimit() {
  const patient = interactive.size > 0 || performance.now() - lastLoss < BACKOFF_MILLIS;
  return patient ? LONG_SILENCE_MILLIS : SILENCE_MILLIS;
}

function connect() {
  if (current.state === 'refused') return;
  // Browsers send a cookie to every port of a host, but keep the storage of each port apart.
  const key = localStorage.getItem(KEY) ?? '';
  const own = new WebSocket(`${location.origin.replace('http', 'ws')}/api?key=${key}`);
  /** @param {{ code?: number, reason?: string }} event */
  function closed(event = {}) {
    clearTimeout(silence);
    own.onmessage = own.onclose = null;
    own.close();
    lastLoss = performance.now();
    queued = [];
    const sent = current.state === 'open';
    if (current.state !== 'refused')
      announce(event.code === SESSION_ENDED ? { state: 'refused', reason: event.reason } : { state: 'lost' });
    for (const id of [...calls.keys()]) finish(id, sent ? new Unanswered() : disconnected());
    if (current.state === 'lost') setTimeout(connect, RETRY_MILLIS);
  }
  let silence = setTimeout(closed, silenceLimit());
  own.onmessage = (event) => {
    clearTimeout(silence);
    silence = setTimeout(closed, silenceLimit());
    receive(JSON.parse(event.data));
  };
  own.onclose = closed;
  socket = own;
}

/** A step of a login. Keeps the key of a new session. @param {string} path @param {string} body */
export async function post(path, body) {
  const browser = localStorage.getItem(BROWSER) ?? crypto.randomUUID();
  localStorage.setItem(BROWSER, browser);
  const response = await fetch(path, { method: 'POST', body, headers: { 'Osmia-Browser': browser } });
  const answer = await response.json();
  if (!response.ok) throw new ApiError('PERMISSION_DENIED', answer.message);
  if (answer.key) localStorage.setItem(KEY, answer.key);
  return answer;
}

/** Exchanges the token of a link for a session, and removes it from the address. */
async function start() {
  endSessions();
  const token = new URLSearchParams(location.search).get('login');
  if (token !== null) {
    history.replaceState(null, '', `/${location.hash}`);
    await post('/api/login', token);
  }
  connect();
}
start().catch((error) =>
  error instanceof ApiError ? announce({ state: 'refused', reason: error.message }) : connect(),
);

/** Ends all sessions of this browser. Their key is deleted first, so this also works without a connection. */
export function signOut() {
  localStorage.setItem(SIGNING_OUT, localStorage.getItem(BROWSER) ?? '');
  localStorage.removeItem(BROWSER);
  localStorage.removeItem(KEY);
  leave();
}

function leave() {
  announce({ state: 'refused', reason: SIGNED_OUT });
  socket?.close();
  endSessions();
}

// Only the other tabs get this event.
addEventListener('storage', ({ key, newValue }) => key === KEY && newValue === null && leave());

/** Reports a sign-out to the manager, until it has confirmed it. */
async function endSessions() {
  const browser = localStorage.getItem(SIGNING_OUT);
  if (browser) {
    const response = await fetch('/api/logout', {
      method: 'POST',
      headers: { 'Osmia-Browser': browser },
      signal: AbortSignal.timeout(SIGN_OUT_MILLIS),
    }).catch(() => null);
    if (!response?.ok) {
      if (current.reason === SIGNED_OUT) announce({ reason: SIGNED_OUT_OFFLINE });
      setTimeout(endSessions, RETRY_MILLIS);
      return;
    }
    if (localStorage.getItem(SIGNING_OUT) === browser) localStorage.removeItem(SIGNING_OUT);
  }
  if (current.reason === SIGNED_OUT_OFFLINE) announce({ reason: SIGNED_OUT });
}

/**
 * Opens a call of any kind. `onEnd` is called once, unless the call is cancelled.
 * @template {Wire.Method} M
 * @param {M} method such as `Control/GetService`
 * @param {Receiver<Wire.Answer<M>>} receiver
 */
export function open(method, receiver) {
  const id = ++lastId;
  calls.set(id, receiver);
  interactive.add(id);
  if (current.state === 'lost' || current.state === 'refused') queueMicrotask(() => finish(id, disconnected()));
  transmit({ id, method });
  return {
    /** @param {Wire.Request<M>} message */
    send: (message) => transmit({ id, message }),
    /** Tells the manager that no further message follows. */
    end() {
      interactive.delete(id);
      transmit({ id, end: true });
    },
    cancel() {
      interactive.delete(id);
      if (calls.delete(id)) transmit({ id, cancel: true });
    },
  };
}

/**
 * All answers to one request. Rejects with an {@link ApiError}.
 * @template {Wire.Method} M @param {M} method @param {Wire.Request<M>} request @returns {Promise<Wire.Answer<M>[]>}
 */
export function collect(method, request) {
  return new Promise((resolve, reject) => {
    /** @type {Wire.Answer<M>[]} */
    const answers = [];
    const opened = open(method, {
      onMessage: (message) => answers.push(message),
      onEnd: (error) => (error ? reject(error) : resolve(answers)),
    });
    opened.send(request);
    opened.end();
  });
}

/** A call with one request and one answer. @template {Wire.Method} M @param {M} method @param {Wire.Request<M>} request */
export const call = async (method, request) => (await collect(method, request))[0];

/** Runs the command of a plugin, and returns its outputs. @param {string} name @param {Record<string, string[]>} parameters */
export async function runCommand(name, parameters) {
  const given = Object.entries(parameters).filter(([, words]) => words.length);
  const outputs = await collect('Commands/RunCommand', {
    name,
    values: Object.fromEntries(given.map(([key, words]) => [key, { words }])),
  });
  const failure = outputs.at(-1)?.failure;
  if (failure) throw new Error(failure.message);
  return outputs;
}

/**
 * A stream of answers that is opened again after a lost connection or a change of the leader.
 * @template {Wire.Method} M
 * @param {M} method
 * @param {Wire.Request<M> | (() => Wire.Request<M>)} request a function is asked for each attempt
 * @param {(message: Wire.Answer<M>, first: boolean) => void} onMessage `first` marks the first message of each attempt
 * @param {(error: ApiError | null) => void} onEnd the stream has ended for good
 * @returns {() => void} cancels the stream
 */
export function watch(method, request, onMessage, onEnd = () => {}) {
  let cancel = () => {};
  function attempt() {
    let first = true;
    const opened = open(method, {
      onMessage(message) {
        const wasFirst = first;
        first = false;
        onMessage(message, wasFirst);
      },
      onEnd(error) {
        if (!error || !TRANSIENT.includes(error.code) || current.state === 'refused') return onEnd(error);
        const timer = setTimeout(attempt, RETRY_MILLIS);
        cancel = () => clearTimeout(timer);
      },
    });
    opened.send(typeof request === 'function' ? request() : request);
    opened.end();
    cancel = opened.cancel;
  }
  attempt();
  return () => cancel();
}

/** @param {string} base64 a `bytes` field */
export const toBytes = (base64) => Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));

/** @param {Uint8Array} bytes @returns {string} the value of a `bytes` field */
export const fromBytes = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
