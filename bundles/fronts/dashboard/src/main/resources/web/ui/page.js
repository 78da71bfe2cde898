// The layout of a view.
import { html, useContext, useEffect } from '../lib/preact.js';
import { ClusterName } from './cluster-name.js';
import { href, useParameter } from './route.js';
import { Notice } from './state.js';
import { Command, Text, visible } from './text.js';

/**
 * @param {{title: string, crumbs?: [string, string][], state?: unknown, actions?: unknown, children: unknown}} props
 *   crumbs: the name and the address of each page above this one
 */
export function Page({ title, crumbs, state, actions, children }) {
  const cluster = useContext(ClusterName);
  useEffect(() => {
    document.title = [visible(title, 80), visible(cluster, 40), 'Osmia'].filter(Boolean).join(' · ');
  }, [title, cluster]);
  return html`
    <header class="page-head">
      <div>
        ${
          crumbs &&
          html`
            <nav class="crumbs" aria-label="Path">
              ${crumbs.map(([name, address]) => html`<a class="clip" href=${address}><${Text} value=${name} /></a>`)}
            </nav>`
        }
        <div class="row"><h1><${Text} value=${title} limit=${120} /></h1>${state}</div>
      </div>
      <div class="row">${actions}</div>
    </header>
    ${children}`;
}

/** @param {{title: unknown, tools?: unknown, children: unknown}} props */
export const Section = ({ title, tools, children }) => html`
  <section>
    <header><h2>${title}</h2>${tools && html`<div class="row">${tools}</div>`}</header>
    ${children}
  </section>`;

/**
 * Links to the parts of a page. The first is at the page's own address.
 * @param {{base: string[], names: string[], current?: string}} props
 */
export const Tabs = ({ base, names, current = '' }) => html`
  <nav class="tabs" aria-label="Parts">
    ${names.map((name, index) => {
      const part = index ? name.toLowerCase() : '';
      return html`<a href=${part ? href(...base, part) : href(...base)} aria-current=${part === current ? 'page' : undefined}>${name}</a>`;
    })}
  </nav>`;

/**
 * Names and values. A string counts as users' text; an entry without a value is left out.
 * @param {{facts: Record<string, unknown>}} props
 */
export const Facts = ({ facts }) => html`
  <dl class="facts card">
    ${Object.entries(facts)
      .filter(([, value]) => value)
      .map(
        ([name, value]) => html`
          <dt>${name}</dt>
          <dd>${typeof value === 'string' ? html`<${Text} value=${value} limit=${1000} />` : value}</dd>`,
      )}
  </dl>`;

/** @param {{title: string, command?: string, children?: unknown}} props */
export const Empty = ({ title, command, children }) => html`
  <div class="empty">
    <strong>${title}</strong>
    ${children && html`<p>${children}</p>`}
    ${command && html`<${Command} value=${command} />`}
  </div>`;

/** Stands in for data that has not arrived, or shows why it will not. @param {{error?: Error}} props */
export const Pending = ({ error }) =>
  error
    ? html`<${Notice} tone="bad"><${Text} value=${error.message} limit=${1000} /><//>`
    : html`<p class="loading" role="status">Loading…</p>`;

/**
 * A search field for the parameter "find" of the address. The key / moves the focus here.
 * @param {{label: string}} props
 */
export function Search({ label }) {
  const [find, setFind] = useParameter('find');
  return html`
    <input type="search" aria-label=${label} aria-keyshortcuts="/" placeholder=${label} value=${find}
      onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => setFind(event.currentTarget.value)} />`;
}

/**
 * The items with a text that contains the words of the search field.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => (string | undefined)[]} texts
 */
export function useFound(items, texts) {
  const find = useParameter('find')[0].trim().toLowerCase();
  return find ? items.filter((item) => texts(item).some((text) => text?.toLowerCase().includes(find))) : items;
}

/** The page of an object that does not exist. @param {{kind: string, id: string}} props */
export const Gone = ({ kind, id }) => html`
  <${Page} title="No such ${kind}">
    <${Empty} title="The cluster has no ${kind} ${visible(id, 80)}" command="osmia ${kind} ls">It may have been removed.<//>
  <//>`;

/** @param {{checked: boolean, onChange: (checked: boolean) => void, children: unknown}} props */
export const Checkbox = ({ checked, onChange, children }) => html`
  <label>
    <input type="checkbox" checked=${checked}
      onChange=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => onChange(event.currentTarget.checked)} />
    ${children}
  </label>`;

/** @param {{label: string, value: string, onChange: (value: string) => void, children: unknown}} props */
export function Select({ label, value, onChange, children }) {
  const changed = (/** @type {{currentTarget: HTMLSelectElement}} */ event) => onChange(event.currentTarget.value);
  return html`<label>${label}<select value=${value} onChange=${changed}>${children}</select></label>`;
}
