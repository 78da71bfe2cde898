// The navigation, the session and the state of the connection.
import { signOut } from '../api.js';
import { html, useEffect, useState } from '../lib/preact.js';
import { ClusterName } from './cluster-name.js';
import { Icon } from './icon.js';
import { useConnection } from './live.js';
import { href } from './route.js';
import { Notice, State } from './state.js';
import { Text } from './text.js';

const SECTIONS = [
  ['Cluster', 'Problems', 'Events', 'Audit'],
  ['Stacks', 'Services', 'Containers', 'Routes'],
  ['Networks', 'Secrets', 'Configs', 'Volumes'],
  ['Nodes', 'Backups', 'Teams', 'Plugins'],
];
const CLOSED_TO_TEAMS = ['Containers', 'Plugins'];
const FOR_OPERATORS = ['Audit'];
const THEME = 'osmia-theme';

document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? '';

/** Choosing the theme of the system again also follows its later changes. */
function switchTheme() {
  const { dataset } = document.documentElement;
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const next = (dataset.theme || system) === 'dark' ? 'light' : 'dark';
  dataset.theme = next === system ? '' : next;
  localStorage.setItem(THEME, dataset.theme);
}

/** @param {KeyboardEvent} event */
function focusSearch(event) {
  const search = document.querySelector('input[type=search]');
  const typing = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
  if (event.key !== '/' || typing || !(search instanceof HTMLElement)) return;
  event.preventDefault();
  search.focus();
}

/** @param {{name?: string}} props */
export const Brand = ({ name }) =>
  html`<a class="brand" href=${href()}><img src="logo.svg" alt="" width="22" height="22" /><${Text} value=${name || 'Osmia'} limit=${40} /></a>`;

/** @param {{section: string, summary?: Wire.ClusterSummary, children: unknown}} props */
export function Frame({ section, summary, children }) {
  const { state, user } = useConnection();
  // Only a narrow window folds the menu.
  const [unfolded, setUnfolded] = useState(false);
  useEffect(() => {
    addEventListener('keydown', focusSearch);
    return () => removeEventListener('keydown', focusSearch);
  }, []);
  const current = section === 'deploy' ? 'stacks' : section === 'tasks' ? 'services' : section;
  const closed = [...(user?.teams ? CLOSED_TO_TEAMS : []), ...(user?.role === 'operator' ? [] : FOR_OPERATORS)];
  // The entries depend on the user. Shown any earlier, they would move under the pointer.
  const titles = user ? SECTIONS.flat().filter((title) => !closed.includes(title)) : [];
  const lost = state === 'lost';
  return html`
    <div class="frame ${lost ? 'stale' : ''}">
      <button class="skip" onClick=${() => document.querySelector('main')?.focus()}>Skip to the content</button>
      <header class="side ${unfolded ? '' : 'folded'}">
        <${Brand} name=${summary?.name} />
        <button class="menu" aria-label="Menu" aria-expanded=${unfolded} onClick=${() => setUnfolded(!unfolded)}>
          <${Icon} name="menu" />Menu${summary && html`<${ProblemCount} summary=${summary} />`}
        </button>
        <nav aria-label="Main" onClick=${() => setUnfolded(false)}>
          ${titles.map((title) => {
            const name = title.toLowerCase();
            return html`
              <a href=${href(name)} class=${SECTIONS.some(([first]) => first === title) ? 'first' : ''} aria-current=${name === current ? 'page' : undefined}>
                <${Icon} name=${name} />${title}${name === 'problems' && summary && html`<${ProblemCount} summary=${summary} />`}
              </a>`;
          })}
        </nav>
        <div class="session">
          ${user && html`<span class="user muted"><${Text} value=${user.name} /> · ${user.role}${user.teams && ` of ${user.teams.join(', ')}`}</span>`}
          <${State} tone=${state === 'open' ? 'good' : 'warn'}>${state === 'open' ? 'live' : lost ? 'offline' : 'connecting'}<//>
          <button title="Switch between light and dark theme" aria-label="Switch between light and dark theme" onClick=${switchTheme}><${Icon} name="theme" /></button>
          <button title="Sign out" aria-label="Sign out" onClick=${signOut}><${Icon} name="leave" /></button>
        </div>
      </header>
      <div>
        <div class="connection" aria-live="assertive">
          ${
            lost &&
            html`
              <${Notice} tone="warn">
                <strong>The connection to the manager is lost.</strong> This page shows the last known state. Reconnecting…
              <//>`
          }
          ${
            !lost &&
            summary?.leaderId === '' &&
            html`
              <${Notice} tone="warn"><strong>The cluster has no leader.</strong> Tasks keep running, but nothing can be changed.<//>`
          }
        </div>
        <main tabindex="-1"><${ClusterName.Provider} value=${summary?.name ?? ''}>${children}<//></main>
      </div>
    </div>`;
}

/** @param {{summary: Wire.ClusterSummary}} props */
const ProblemCount = ({ summary }) =>
  summary.concernsTotal > 0 &&
  html`
    <span class="badge ${summary.concerns[0]?.severity === 'CRITICAL' ? 'bad' : 'warn'}">
      ${summary.concernsTotal}<span class="unseen"> open problems</span>
    </span>`;
