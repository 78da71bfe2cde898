// A program beside a task, as with `osmia task exec`.
import { fromBytes, open, toBytes } from '../api.js';
import { html, useEffect, useRef, useState } from '../lib/preact.js';
import { Empty, Section } from '../ui/page.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';

/** @typedef {{tone: import('../ui/state.js').Tone, text: string}} Outcome */

const XTERM = '/lib/xterm/xterm';
const INPUT_BYTES = 32 * 1024;

/** The class Terminal of xterm.js, which only this view needs. @type {Promise<any> | undefined} */
let loaded;

async function load() {
  const global = /** @type {any} */ (window);
  const sheet = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: `${XTERM}.css` });
  await Promise.all([
    import(`${XTERM}.js`),
    new Promise((resolve) => {
      sheet.onload = sheet.onerror = resolve;
      document.head.append(sheet);
    }),
  ]);
  // xterm.js writes this entity into empty rows for screen readers. All other HTML stays forbidden.
  global.trustedTypes?.createPolicy('default', {
    createHTML: (/** @type {string} */ text) => (text === '&nbsp;' ? text : null),
  });
  return global.Terminal;
}

/** @param {{taskId: string, running: boolean}} props */
export function Terminal({ taskId, running }) {
  const [command, setCommand] = useState('sh');
  // Each new object starts the program again.
  const [start, setStart] = useState(/** @type {{command: string[]} | null} */ (null));
  const [outcome, setOutcome] = useState(/** @type {Outcome | null} */ (null));
  const screen = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => {
    const element = screen.current;
    if (!start || !element) return undefined;
    loaded ??= load();
    const ending = loaded.then(
      (Xterm) => attach(Xterm, element, { taskId, ...start }, setOutcome),
      () => setOutcome({ tone: 'bad', text: 'The terminal could not be loaded. Reload the page.' }),
    );
    return () => ending.then((end) => end?.());
  }, [start]);
  if (!running && !start)
    return html`<${Empty} title="The task is not running">You can only open a terminal in a running task on a node that is up.<//>`;

  function submit(/** @type {Event} */ event) {
    event.preventDefault();
    setOutcome(null);
    setStart({ command: command.trim().split(/\s+/) });
  }
  const tools = html`
    <form class="row" onSubmit=${submit}>
      <input class="mono" aria-label="Command" required spellcheck=${false} autocapitalize="off" value=${command}
        onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => setCommand(event.currentTarget.value)} />
      <button class=${start ? '' : 'primary'} disabled=${!running}>${start ? 'Start again' : 'Start'}</button>
    </form>`;
  return html`
    <${Section} title="Terminal" tools=${tools}>
      ${outcome && html`<${Notice} tone=${outcome.tone}><${Text} value=${outcome.text} limit=${1000} /><//>`}
      ${
        start
          ? html`<div class="screen"><div ref=${screen} /></div><p class="muted">F6 moves the focus out of the terminal. Leaving the page kills the command.</p>`
          : html`<${Empty} title="No command is running yet">Start runs the command inside the task, like docker exec. This is recorded in the audit log.<//>`
      }
    <//>`;
}

/**
 * Runs the program in a new terminal that fills the element.
 * @param {any} Xterm @param {HTMLElement} element @param {{taskId: string, command: string[]}} start
 * @param {(outcome: Outcome) => void} onOutcome
 * @returns {() => void} ends the program and removes the terminal
 */
function attach(Xterm, element, start, onOutcome) {
  const { fontFamily, backgroundColor, color } = getComputedStyle(element);
  const terminal = new Xterm({
    fontFamily,
    fontSize: 13,
    screenReaderMode: true,
    minimumContrastRatio: 4.5,
    theme: { background: backgroundColor, foreground: color },
  });
  terminal.open(element);
  fit(terminal, element);
  const size = () => ({ columns: terminal.cols, rows: terminal.rows });
  /** @type {(text: string) => void} */
  let typed = sendInput;
  let call = run(true);

  /** The executor for processes refuses a terminal. The program then gets pipes, and the page edits the lines. */
  function run(/** @type {boolean} */ tty) {
    let exitCode = 0;
    const opened = open('TaskExecs/Exec', {
      onMessage(output) {
        exitCode = output.exitCode ?? exitCode;
        terminal.write(toBytes(output.stdout ?? output.stderr ?? ''));
      },
      onEnd(error) {
        if (tty && error?.reason === 'NO_TERMINAL') {
          terminal.setOption('convertEol', true);
          typed = lineEditor(terminal, sendInput, () => call.send({ end: true }));
          call = run(false);
          onOutcome({ tone: 'idle', text: 'This task has no terminal, so there is no prompt. Enter sends a line.' });
        } else if (error) {
          onOutcome({ tone: 'bad', text: error.message });
        } else {
          onOutcome({ tone: 'idle', text: `The command finished with exit code ${exitCode}.` });
        }
      },
    });
    opened.send({ start: { ...start, stdin: true, ...(tty && { tty, env: ['TERM=xterm-256color'], size: size() }) } });
    return opened;
  }
  function sendInput(/** @type {string} */ text) {
    const input = new TextEncoder().encode(text);
    for (let at = 0; at < input.length; at += INPUT_BYTES) {
      call.send({ stdin: fromBytes(input.subarray(at, at + INPUT_BYTES)) });
    }
  }
  terminal.onData((/** @type {string} */ text) => typed(text));
  terminal.onResize(() => typed === sendInput && call.send({ size: size() }));
  // The program gets the Tab key, so another key has to leave.
  terminal.attachCustomKeyEventHandler((/** @type {KeyboardEvent} */ event) => {
    if (event.key !== 'F6') return true;
    event.preventDefault();
    document.querySelector('main')?.focus();
    return false;
  });
  const resizes = new ResizeObserver(() => fit(terminal, element));
  resizes.observe(element);
  terminal.focus();
  return () => {
    resizes.disconnect();
    call.cancel();
    terminal.dispose();
  };
}

/**
 * Shows the typed characters, and passes on whole lines. Backspace removes a character, and Ctrl-D ends the input.
 * @param {any} terminal @param {(line: string) => void} onLine @param {() => void} onEnd
 */
function lineEditor(terminal, onLine, onEnd) {
  /** @type {string[]} */
  const line = [];
  return (/** @type {string} */ text) => {
    // Arrows and function keys arrive as escape sequences.
    for (const key of text.startsWith('\x1b') ? '' : text) {
      if (key === '\r') {
        terminal.write('\n');
        onLine(`${line.splice(0).join('')}\n`);
      } else if (key === '\x7f') {
        if (line.pop()) terminal.write('\b \b');
      } else if (key === '\x04') {
        onEnd();
      } else if (key >= ' ') {
        line.push(key);
        terminal.write(key);
      }
    }
  };
}

/** @param {any} terminal @param {HTMLElement} element */
function fit(terminal, element) {
  const drawn = element.querySelector('.xterm-screen');
  const scrollbar = 16;
  if (!drawn?.clientWidth) return;
  terminal.resize(
    Math.max(2, Math.floor(((element.clientWidth - scrollbar) * terminal.cols) / drawn.clientWidth)),
    Math.max(1, Math.floor((element.clientHeight * terminal.rows) / drawn.clientHeight)),
  );
}
