// The answer of Plans/GetPlan for people.
import { html } from '../lib/preact.js';
import { Changes } from '../ui/changes.js';
import { count, counted, number, words } from '../ui/format.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';

const MOST_SERVICES = 20;
const MOST_WAVES = 8;
const MOST_STEPS = 6;

/** @param {{plan: Wire.GetPlanResponse, risky?: boolean}} props risky: leaves out the green notice */
export function Plan({ plan, risky }) {
  const services = plan.services.toSorted((a, b) => Number(a.converges) - Number(b.converges));
  return html`
    ${!(risky && plan.outcome === 'CHANGE') && html`<${Outcome} outcome=${plan.outcome} />`}
    ${plan.findings.map(({ reason }) => html`<${Notice} tone="warn"><${Text} value=${reason} limit=${1000} /><//>`)}
    ${plan.changes.map((change) => html`<${Changed} change=${change} />`)}
    ${services.slice(0, MOST_SERVICES).map((service) => html`<${Tasks} service=${service} />`)}
    ${services.length > MOST_SERVICES && html`<p class="muted">and ${counted(services.length - MOST_SERVICES, 'more service')}</p>`}`;
}

/** The fields of a new object are folded. @param {{change: Wire.ObjectChange}} props */
function Changed({ change: { action, kind, name, fields } }) {
  const title = html`${words(action)} ${kind} <strong><${Text} value=${name} /></strong>`;
  if (!fields.length) return html`<p>${title}</p>`;
  return html`<details open=${action === 'UPDATE'}><summary>${title}</summary><${Changes} fields=${fields} /></details>`;
}

/** @param {{outcome: string}} props */
function Outcome({ outcome }) {
  if (outcome === 'UNSPECIFIED') return null;
  if (outcome === 'NO_CHANGE') return html`<${Notice} tone="idle">Nothing would change.<//>`;
  if (outcome === 'CHANGE') return html`<${Notice} tone="good">The cluster can apply this change.<//>`;
  return html`<${Notice} tone="warn"><strong>Some tasks could not be started.</strong><//>`;
}

/** @param {{service: Wire.ServicePlan}} props */
function Tasks({ service }) {
  const effects = Object.entries({ created: service.created, replaced: service.replaced, stopped: service.stopped })
    .filter(([, tasks]) => number(tasks))
    .map(([effect, tasks]) => `${counted(tasks, 'task')} ${effect}`);
  const [before, fewest, after] = [service.runningBefore, service.fewestRunning, service.runningAfter].map(count);
  const waves = [...Map.groupBy(service.steps, (step) => step.wave)].slice(0, MOST_WAVES);
  const more = service.waves - waves.length;
  return html`
    <div class="effect stack">
      <div>
        <h3><${Text} value=${service.name} />: ${effects.join(', ') || 'no task changes'}</h3>
        <p class="muted">Running tasks: ${before} now, at least ${fewest} during the change, ${after} afterwards</p>
      </div>
      ${service.withoutData.map((text) => html`<${Notice} tone="warn"><${Text} value=${text} /><//>`)}
      ${service.pending.map((pending) => html`<${Waiting} pending=${pending} />`)}
      <ol class="steps">
        ${waves.map(([wave, steps]) => html`<${Wave} wave=${wave} steps=${steps} />`)}
        ${more > 0 && html`<li><span /><span class="muted">and ${count(more)} more ${more === 1 ? 'batch' : 'batches'}</span></li>`}
      </ol>
      ${service.awaitsPromotion && html`<p>The update then pauses until you promote it.</p>`}
    </div>`;
}

/** @param {{pending: Wire.PendingTasks}} props */
const Waiting = ({ pending }) => html`
  <div class="warn">
    <strong class="toned">${counted(pending.count, 'task')} would stay pending:</strong> <${Text} value=${pending.reason} />
    <ul class="muted">${pending.details.map((detail) => html`<li><${Text} value=${detail} limit=${1000} /></li>`)}</ul>
  </div>`;

/** @param {{wave: number, steps: Wire.PlanStep[]}} props */
const Wave = ({ wave, steps }) => html`
  <li>
    <span class="muted">Batch ${wave}</span>
    <ul class="tags">
      ${steps.slice(0, MOST_STEPS).map((step) => html`<${Step} step=${step} />`)}
      ${steps.length > MOST_STEPS && html`<li class="muted">and ${count(steps.length - MOST_STEPS)} more</li>`}
    </ul>
  </li>`;

/** @param {{step: Wire.PlanStep}} props */
function Step({ step: { action, slot, fromNode, toNode } }) {
  const moves = fromNode && toNode && fromNode !== toNode;
  const node = action === 'STOP' ? fromNode : toNode;
  return html`
    <li class="tag">
      ${words(action)} ${number(slot) ? `slot ${slot}` : 'task'}${' '}
      <span class="muted">
        ${moves ? html`from <${Text} value=${fromNode} /> to ` : node ? 'on ' : 'without a node'}<${Text} value=${node} />
      </span>
    </li>`;
}
