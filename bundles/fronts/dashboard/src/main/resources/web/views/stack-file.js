// A stack as a Compose file: a new one, or the export of a running one.
import { PlanDialog } from '../actions/action.js';
import { useDraft } from '../actions/drafts.js';
import { checkSize, encoded, Field } from '../actions/form.js';
import { merge } from '../actions/merge.js';
import { stackChange } from '../actions/stack.js';
import { call } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { Changes } from '../ui/changes.js';
import { Editor } from '../ui/editor.js';
import { useCall, useDeployer } from '../ui/live.js';
import { Checkbox, Empty, Page, Pending } from '../ui/page.js';
import { go, href } from '../ui/route.js';
import { Notice } from '../ui/state.js';
import { Text, visible } from '../ui/text.js';
import { useExample } from './stack-example.js';

/** @typedef {import('../ui/editor.js').Remark} Remark */
/** @typedef {{currentTarget: HTMLInputElement}} InputEvent */
/** @typedef {{file: string, variables: string}} Example */

const PRUNE = 'Remove services not in the file';
const OTHER_DATA = 'Allow services to switch to other volumes';
const COMPOSE = 'Compose mode, as in docker compose up';
const SHOWN_CHARACTERS = 500_000;

const MERGED = 'Someone else changed the stack while you were editing it. Your file now includes those changes.';
const CONFLICT =
  'Someone else changed the same lines while you were editing. Deploying your file undoes these changes:';

/** The input of an empty form. `base` is the export that the text was edited from. */
const BLANK = {
  base: '',
  text: '',
  name: '',
  variables: '',
  further: /** @type {File[]} */ ([]),
  prune: false,
  compose: false,
  allowOtherData: false,
  noAtomic: false,
};

/** @param {typeof BLANK} input */
const isEdited = ({ base, text, name, variables, further, compose, allowOtherData, noAtomic }) =>
  Boolean(text !== base || name || variables || further.length || compose || allowOtherData || noAtomic);

export const Deploy = () => html`
  <${Page} title="Deploy a stack" crumbs=${[['Stacks', href('stacks')]]}>
    ${useDeployer() ? html`<${DeployForm} />` : html`<${Empty} title="A viewer cannot deploy" />`}
  <//>`;

/** @param {{stack: string}} props */
export function StackFile({ stack }) {
  const deployer = useDeployer();
  const { data, error } = useCall('Page/Stack', { stack, action: 'EXPORT' });
  if (!data) return html`<${Pending} error=${error} />`;
  return html`
    ${[...data.problems, ...data.warnings].map((text) => html`<${Notice} tone="warn"><${Text} value=${text} limit=${1000} /><//>`)}
    ${
      deployer
        ? html`<${DeployForm} running=${stack} exported=${data.file} />`
        : html`<pre class="content card" tabindex="0">${visible(data.file, SHOWN_CHARACTERS)}</pre>`
    }`;
}

/** @param {{running?: string, exported?: string}} props running: the name of the stack to edit */
function DeployForm({ running, exported = '' }) {
  const initial = { ...BLANK, base: exported, text: exported, prune: Boolean(running) };
  const { values, edited, change, discard } = useDraft(`stack/${running ?? ''}`, initial, isEdited);
  const { text, name, variables, further } = values;
  const [remarks, setRemarks] = useState(/** @type {Remark[]} */ ([]));
  const [planning, setPlanning] = useState(false);
  const stack = running ?? name.trim();

  function deployed() {
    discard();
    go('stacks', stack);
  }
  async function prepare() {
    const { request, answer, merged } = await plan(stack, values, Boolean(running));
    change({ text: merged.text, base: merged.base });
    const warnings = answer.warnings.map(withLabels);
    setRemarks([...answer.problems.map(withLabels).map(remark('bad')), ...warnings.map(remark('warn'))]);
    if (answer.problems.length) setPlanning(false);
    return {
      ...stackChange(request, { ...answer, warnings }, deployed),
      risky: merged.conflicts.length > 0,
      details: html`<${OtherChanges} included=${merged.text !== text} conflicts=${merged.conflicts} />`,
    };
  }
  function submit(/** @type {Event} */ event) {
    event.preventDefault();
    setPlanning(true);
  }
  function load(/** @type {InputEvent} */ { currentTarget: input }) {
    setRemarks([]);
    if (input.files?.[0]) {
      decoded(input.files[0]).then(
        (text) => change({ text }),
        (error) => setRemarks([remark('bad')(error.message)]),
      );
    }
    input.value = ''; // the same file can be loaded again
  }
  function insert(/** @type {Example} */ example) {
    change({ name: running ? '' : name || 'example', text: example.file, variables: variables || example.variables });
  }
  function add(/** @type {InputEvent} */ { currentTarget: input }) {
    change({ further: [...new Map([...further, ...(input.files ?? [])].map((file) => [file.name, file])).values()] });
    input.value = '';
  }
  function reset() {
    setRemarks([]);
    discard();
  }
  const chosen = (/** @type {File} */ file) => html`
    <button type="button" class="clip" aria-label="Remove ${file.name}"
      onClick=${() => change({ further: further.filter((other) => other !== file) })}><${Text} value=${file.name} /> ×</button>`;
  const typed = (/** @type {'name' | 'variables'} */ key) => ({
    value: values[key],
    onInput: (/** @type {InputEvent} */ event) => change({ [key]: event.currentTarget.value }),
  });
  /** @param {'compose' | 'prune' | 'allowOtherData' | 'noAtomic'} key @param {string} label */
  const option = (key, label) =>
    html`<${Checkbox} checked=${values[key]} onChange=${(/** @type {boolean} */ on) => change({ [key]: on })}>${label}<//>`;

  return html`
    <form class="deploy" onSubmit=${submit} autocomplete="off">
      <div class="stack">
        <${Editor} label="Compose file" value=${text} onInput=${(/** @type {string} */ text) => change({ text })} remarks=${remarks}
          placeholder="Paste a Compose file" />
      </div>
      <div class="stack card">
        ${!running && html`<${Field} label="Name" required ...${typed('name')} />`}
        <${Field} label="Load a Compose file" type="file" onChange=${load} />
        ${!text && html`<${InsertExample} onInsert=${insert} />`}
        <${Field} label="Variables" rows=${4} ...${typed('variables')} hint="One NAME=value per line, as in a .env file." />
        <${Field} label="Further files" type="file" multiple onChange=${add}
          hint="Files that the Compose file refers to: secrets, configs, bind mounts, env_file, include and extends." />
        ${further.length > 0 && html`<div class="tags">${further.map(chosen)}</div>`}
        ${!running && option('compose', COMPOSE)}
        ${option('prune', PRUNE)}
        ${option('allowOtherData', OTHER_DATA)}
        ${option('noAtomic', 'Do not roll back if a service fails')}
        <button class="primary" aria-haspopup="dialog">Show the plan</button>
        ${edited && html`<button type="button" onClick=${reset}>Discard my changes</button>`}
      </div>
    </form>
    ${planning && html`<${PlanDialog} label="Deploy" subject=${stack} prepare=${prepare} onClose=${() => setPlanning(false)} />`}`;
}

/**
 * Plans a deployment. The file of a running stack first gets the changes that others have made since its export.
 * @param {string} stack @param {typeof BLANK} input @param {boolean} running
 */
async function plan(stack, input, running) {
  const { base, text, variables, further, prune, compose, allowOtherData, noAtomic } = input;
  const files = await uploads(text, variables, further);
  /** @type {Wire.Request<'Page/Stack'>} */
  const request = { action: 'DEPLOY', stack, files, prune, compose, allowOtherData, noAtomic, keepDigests: running };
  const answer = await call('Page/Stack', request);
  // Exported after the plan, whose fingerprint only detects later changes.
  const current = running ? (await call('Page/Stack', { stack, action: 'EXPORT' })).file : '';
  const merged = merge(base, text, current || base);
  if (merged.text === text) return { request, answer, merged };
  return plan(stack, { ...input, text: merged.text, base: merged.base }, running);
}

/** @param {{included: boolean, conflicts: ReturnType<typeof merge>['conflicts']}} props */
function OtherChanges({ included, conflicts }) {
  const joined = (/** @type {string[]} */ lines) => lines.map((line) => line.trim()).join('\n');
  const fields = conflicts.map(({ removed, added }) => ({ path: '', before: joined(removed), after: joined(added) }));
  return html`
    ${included && html`<${Notice} tone="idle">${MERGED}<//>`}
    ${fields.length > 0 && html`<${Notice} tone="warn"><div class="stack"><strong>${CONFLICT}</strong><${Changes} fields=${fields} /></div><//>`}`;
}

/** @param {{onInsert: (example: Example) => void}} props */
function InsertExample({ onInsert }) {
  const example = useExample();
  return html`<button type="button" disabled=${!example} onClick=${() => example && onInsert(example)}>Insert an example</button>`;
}

/** The text with the labels of the form in place of the command's flags. @param {string} text */
const withLabels = (text) =>
  text
    .replace('; --prune', `; “${PRUNE}”`)
    .replace(' --compose', ` “${COMPOSE}”`)
    .replace('add --allow-other-data', `choose “${OTHER_DATA}”`);

/** @param {Remark['tone']} tone @returns {(text: string) => Remark} */
const remark = (tone) => (text) => {
  const [position = '', line = 0] = /^stack\.yml, line (\d+)[^:]*: /.exec(text) ?? [];
  return { tone, line: Number(line), text: text.slice(position.length) };
};

/** The `files` of a PageStackRequest. @param {string} text @param {string} variables @param {File[]} further */
async function uploads(text, variables, further) {
  const typed = [new File([text], 'stack.yml'), ...(variables.trim() ? [new File([variables], '.env')] : [])];
  const twice = further.find((file) => typed.some((other) => other.name === file.name));
  if (twice)
    throw new Error(
      `The uploaded file ${twice.name} has the same role as a field of the form. Remove the file, or empty the field.`,
    );
  const files = [...typed, ...further];
  checkSize(files);
  return Object.fromEntries(await Promise.all(files.map(async (file) => [file.name, await encoded(file)])));
}

/** PowerShell writes UTF-16 with a byte order mark. @param {File} file */
async function decoded(file) {
  checkSize([file]);
  const content = new Uint8Array(await file.arrayBuffer());
  const encoding = content[0] === 0xff ? 'utf-16le' : content[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content).replace(/\r\n?/g, '\n');
  } catch {
    throw new Error(`${file.name} is not a UTF-8 text file. Save it as UTF-8, and load it again.`);
  }
}
