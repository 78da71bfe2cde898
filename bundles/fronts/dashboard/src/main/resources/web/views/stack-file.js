// A stack as a Compose file: a new one, or the export of a running one.
import { PlanDialog } from '../actions/action.js';
import { checkSize, encoded, Field } from '../actions/form.js';
import { stackChange } from '../actions/stack.js';
import { call } from '../api.js';
import { html, useLayoutEffect, useState } from '../lib/preact.js';
import { Editor } from '../ui/editor.js';
import { useCall, useDeployer } from '../ui/live.js';
import { Empty, Page, Pending } from '../ui/page.js';
import { go, href } from '../ui/route.js';
import { Notice } from '../ui/state.js';
import { Text, visible } from '../ui/text.js';
import { useExample } from './stack-example.js';

/** @typedef {import('../ui/editor.js').Remark} Remark */
/** @typedef {{currentTarget: HTMLInputElement}} InputEvent */
/** @typedef {{file: string, variables: string}} Example */

const PRUNE = 'Remove services not in the file';
const OTHER_DATA = 'Let services start on other data';
const COMPOSE = 'Read as Docker Compose does';
const SHOWN_CHARACTERS = 500_000;

/** The file of a new stack outlasts a visit to another page, such as for a missing secret. */
let draft = '';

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
function DeployForm({ running, exported = draft }) {
  const [text, setText] = useState(exported);
  const [name, setName] = useState('');
  const [variables, setVariables] = useState('');
  const [further, setFurther] = useState(/** @type {File[]} */ ([]));
  const [remarks, setRemarks] = useState(/** @type {Remark[]} */ ([]));
  const [form, setForm] = useState(/** @type {FormData | null} */ (null));
  const stack = running ?? String(form?.get('stack')).trim();

  useLayoutEffect(() => {
    if (!running) draft = text;
  }, [text]);

  function deployed() {
    if (!running) draft = '';
    go('stacks', stack);
  }
  async function prepare() {
    const files = await uploads(text, variables, further);
    /** @type {Wire.Request<'Page/Stack'>} */
    const request = {
      action: 'DEPLOY',
      stack,
      files,
      prune: form?.has('prune'),
      noAtomic: form?.has('no-atomic'),
      compose: form?.has('compose'),
      allowOtherData: form?.has('other-data'),
      keepDigests: Boolean(running),
    };
    const answer = await call('Page/Stack', request);
    const warnings = answer.warnings.map(withLabels);
    setRemarks([...answer.problems.map(withLabels).map(remark('bad')), ...warnings.map(remark('warn'))]);
    if (answer.problems.length) setForm(null);
    return stackChange(request, { ...answer, warnings }, deployed);
  }
  function submit(/** @type {Event & {currentTarget: HTMLFormElement}} */ event) {
    event.preventDefault();
    setForm(new FormData(event.currentTarget));
  }
  function load(/** @type {InputEvent} */ { currentTarget: input }) {
    setRemarks([]);
    if (input.files?.[0]) decoded(input.files[0]).then(setText, (error) => setRemarks([remark('bad')(error.message)]));
    input.value = ''; // the same file can be loaded again
  }
  function insert(/** @type {Example} */ example) {
    setName(name || 'example');
    setText(example.file);
    setVariables(variables || example.variables);
  }
  function add(/** @type {InputEvent} */ { currentTarget: input }) {
    setFurther([...new Map([...further, ...(input.files ?? [])].map((file) => [file.name, file])).values()]);
    input.value = '';
  }
  const chosen = (/** @type {File} */ file) => html`
    <button type="button" class="clip" aria-label="Leave out ${file.name}"
      onClick=${() => setFurther(further.filter((other) => other !== file))}><${Text} value=${file.name} /> ×</button>`;

  return html`
    <form class="deploy" onSubmit=${submit} autocomplete="off">
      <div class="stack">
        <${Editor} label="Compose file" value=${text} onInput=${setText} remarks=${remarks} placeholder="Paste a Compose file" />
      </div>
      <div class="stack card">
        ${!running && html`<${Field} label="Name" name="stack" required value=${name} onInput=${(/** @type {InputEvent} */ event) => setName(event.currentTarget.value)} />`}
        <${Field} label="Load a Compose file" type="file" onChange=${load} />
        ${!text && html`<${InsertExample} onInsert=${insert} />`}
        <${Field} label="Variables" value=${variables} rows=${4}
          onInput=${(/** @type {InputEvent} */ event) => setVariables(event.currentTarget.value)} hint="NAME=value on each line, as in .env." />
        <${Field} label="Further files" type="file" multiple onChange=${add} hint="Those of secrets, configs, mounts, env_file, include and extends." />
        ${further.length > 0 && html`<div class="tags">${further.map(chosen)}</div>`}
        ${!running && html`<label><input type="checkbox" name="compose" />${COMPOSE}</label>`}
        <label><input type="checkbox" name="prune" defaultChecked=${Boolean(running)} />${PRUNE}</label>
        <label><input type="checkbox" name="other-data" />${OTHER_DATA}</label>
        <label><input type="checkbox" name="no-atomic" />Do not roll back if a service fails</label>
        <button class="primary" aria-haspopup="dialog">Show the plan</button>
      </div>
    </form>
    ${form && html`<${PlanDialog} label="Deploy" subject=${stack} prepare=${prepare} onClose=${() => setForm(null)} />`}`;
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
    throw new Error(`The further file ${twice.name} would replace the text in the form. Leave out one of them.`);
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
    throw new Error(`${file.name} is not text in UTF-8. Save it in that encoding.`);
  }
}
