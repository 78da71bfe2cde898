// A change of a plugin, node by node. The dialog shows a dry run on all nodes before it offers to make the change.
import { fromBytes, open } from '../api.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { count, counted } from '../ui/format.js';
import { useOperator } from '../ui/live.js';
import { Meter } from '../ui/meter.js';
import { Notice, State } from '../ui/state.js';
import { Text } from '../ui/text.js';
import { useFormDraft } from './drafts.js';

/** @typedef {import('../ui/plugin-lists.js').NodePlugins} NodePlugins */
/**
 * @typedef {object} Change
 * @property {NodePlugins[]} nodes that need the change
 * @property {(dryRun: boolean) => Wire.Sent<Wire.PluginRollout>} request the fields of a PluginRollout that name the change
 * @property {Uint8Array} [jar]
 *
 * @typedef {{dryRun: boolean, results: Wire.RollOutProgress[], ended: boolean, error?: string}} Run
 *
 * @typedef {object} Props
 * @property {string} label of the button
 * @property {string} explanation
 * @property {NodePlugins[]} nodes
 * @property {boolean} [update] for the upload of a jar: whether it replaces a plugin
 * @property {Wire.Plugin} [rollback] instead of an upload: the Plugin to roll back
 * @property {boolean} [offered] false hides the button, but leaves an open dialog
 * @property {() => void} onChanged
 */

const CHUNK_BYTES = 256 * 1024;
const LARGEST_JAR_MIB = 64;
const DRY_RUNS_AT_ONCE = 8;
const SHOWN_NODES = 50;

/** A viewer gets nothing. @param {Props} props */
export function RolloutAction(props) {
  const [shown, setShown] = useState(false);
  if (!useOperator()) return null;
  return html`
    ${props.offered !== false && html`<button aria-haspopup="dialog" onClick=${() => setShown(true)}>${props.label}</button>`}
    ${shown && html`<${Dialog} ...${props} onClose=${() => setShown(false)} />`}`;
}

/** @param {File} file @param {boolean} update @param {NodePlugins[]} nodes @returns {Promise<Change>} */
async function upload(file, update, nodes) {
  if (file.size > LARGEST_JAR_MIB * 2 ** 20) throw new Error(`The jar is larger than ${LARGEST_JAR_MIB} MiB.`);
  const jar = new Uint8Array(await file.arrayBuffer());
  const sum = new Uint8Array(await crypto.subtle.digest('SHA-256', jar));
  const digest = Array.from(sum, (byte) => byte.toString(16).padStart(2, '0')).join('');
  const lacking = nodes.filter(
    (node) => !node.plugins.some((plugin) => plugin.digest === digest && plugin.state === 'active'),
  );
  return { nodes: lacking, jar, request: (dryRun) => ({ install: { update, dryRun } }) };
}

/** @param {Change} change @param {boolean} dryRun @param {(run: Run) => void} onRun */
function rollOut({ nodes, request, jar = new Uint8Array() }, dryRun, onRun) {
  /** @type {Run} */
  const run = { dryRun, results: [], ended: false };
  const call = open('NodePlugins/RollOut', {
    onMessage(result) {
      run.results.push(result);
      onRun({ ...run });
    },
    onEnd: (error) => onRun({ ...run, ended: true, error: error?.message }),
  });
  const settings = dryRun ? { carryOn: true, parallelism: DRY_RUNS_AT_ONCE } : { wholeCluster: true };
  call.send({ rollout: { nodeIds: nodes.map((node) => node.id), ...settings, ...request(dryRun) } });
  for (let at = 0; at < jar.length; at += CHUNK_BYTES)
    call.send({ chunk: fromBytes(jar.subarray(at, at + CHUNK_BYTES)) });
  call.send({ begin: true });
  onRun({ ...run });
  return call;
}

/** @param {Props & {onClose: () => void}} props */
function Dialog({ label, explanation, nodes, update = false, rollback, onChanged, onClose }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const call = useRef(/** @type {ReturnType<typeof rollOut> | null} */ (null));
  const reached = nodes.filter((node) => !node.away);
  const [change, setChange] = useState(
    /** @type {Change | null} */ (
      rollback
        ? {
            nodes: reached,
            request: (dryRun) => ({ symbolicName: rollback.symbolicName, rollback: { name: rollback.name, dryRun } }),
          }
        : null
    ),
  );
  const [run, setRun] = useState(/** @type {Run | null} */ (null));
  const [problem, setProblem] = useState('');
  const draft = useFormDraft(`rollout ${label}`, dialog);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    const jar = dialog.current?.querySelector('input');
    if (jar?.files?.length) chosen({ currentTarget: jar });
  }, []);
  useEffect(() => {
    if (change?.nodes.length) call.current = rollOut(change, true, setRun);
    return () => call.current?.cancel();
  }, [change]);
  const made = run?.dryRun === false;
  useEffect(() => {
    if (made && run.ended) onChanged();
  }, [made && run.ended]);

  async function chosen(/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: { files } }) {
    setChange(null);
    setRun(null);
    setProblem('');
    if (files?.[0]) await upload(files[0], update, reached).then(setChange, (error) => setProblem(error.message));
  }
  function submit(/** @type {Event} */ event) {
    event.preventDefault();
    draft.discard();
    if (change) call.current = rollOut(change, false, setRun);
  }
  function cancel() {
    draft.discard();
    dialog.current?.close();
  }

  const impacts = [...new Set(run?.results.flatMap((result) => result.change?.impacts ?? []).map(describeImpact))];
  const harmful = update && impacts.length > 0;
  const accepted = run?.ended && !run.error && !harmful && run.results.every((result) => result.change);
  const away = nodes.length - reached.length;
  return html`
    <dialog ref=${dialog} aria-labelledby="rollout-title" onClose=${onClose}>
      <form onSubmit=${submit} onInput=${draft.save}>
        <div><h2 id="rollout-title">${label}</h2><p class="muted">${explanation}</p></div>
        ${!rollback && html`<label class="field">Jar<input type="file" name="jar" accept=".jar" disabled=${made} onChange=${chosen} /></label>`}
        <div class="plan stack" aria-live="polite">
          ${[problem, run?.error].map((text) => text && html`<${Notice} tone="bad"><${Text} value=${text} limit=${1000} /><//>`)}
          ${impacts.slice(0, SHOWN_NODES).map((text) => html`<${Notice} tone="warn"><${Text} value=${text} limit=${1000} /><//>`)}
          ${harmful && html`<${Notice} tone="bad">This update would disrupt the tasks above. To apply it anyway, run 'osmia plugin update --force'.<//>`}
          ${away > 0 && html`<${Notice} tone="warn">No answer from ${counted(away, 'node')}. Each gets the change when it is back.<//>`}
          ${change?.nodes.length === 0 && html`<${Notice} tone="idle">No node needs this change.<//>`}
          ${change && run && html`<${Progress} nodes=${change.nodes} run=${run} />`}
        </div>
        <footer>
          ${made && !run.ended && html`<button type="button" onClick=${() => call.current?.send({ stop: true })}>Stop</button>`}
          <button type="button" onClick=${cancel}>${made ? 'Close' : 'Cancel'}</button>
          ${!made && html`<button class="primary" disabled=${!accepted}>${rollback ? 'Roll back' : 'Roll out'}</button>`}
        </footer>
      </form>
    </dialog>`;
}

/** Refusals come first. @param {{nodes: NodePlugins[], run: Run}} props */
function Progress({ nodes, run: { dryRun, results, ended } }) {
  const names = new Map(nodes.map((node) => [node.id, node.hostname]));
  const refused = results.filter((result) => result.refusal);
  const done = results.filter((result) => result.change);
  const verb = dryRun ? 'would accept the change' : 'changed';
  return html`
    <strong>${count(done.length)} of ${counted(nodes.length, 'node')} ${verb}${ended ? '.' : '…'}</strong>
    <${Meter} whole=${nodes.length} parts=${[[done.length, dryRun ? 'idle' : 'good'], [refused.length, 'bad']]} />
    <ul class="results">
      ${[...refused, ...done.slice(-SHOWN_NODES)].slice(0, SHOWN_NODES).map(
        ({ nodeId, change, refusal }) => html`
          <li key=${nodeId}>
            <${State} tone=${refusal ? 'bad' : dryRun ? 'idle' : 'good'}><${Text} value=${names.get(nodeId)} /><//>
            <${Text} value=${refusal ? `refused: ${refusal.reason}` : change && describe(change)} limit=${1000} />
          </li>`,
      )}
    </ul>`;
}

/** @param {Wire.PluginImpact} impact */
function describeImpact({ effect, tasks, reason }) {
  const harm = effect === 'STOP' ? 'would be stopped' : 'could not start again';
  return `${counted(tasks.length, 'task')} ${harm}: ${reason} (${tasks.join(', ')})`;
}

/** @param {Wire.PluginChange} change */
function describe({ kind, name, formerVersion, version, workloads, dryRun }) {
  const handed = workloads
    ? `; ${counted(workloads, 'running task')} ${dryRun ? 'would be ' : ''}taken over by the new version`
    : '';
  return `${kind} ${name}: ${formerVersion || 'not installed'} → ${version || 'removed'}${handed}`;
}
