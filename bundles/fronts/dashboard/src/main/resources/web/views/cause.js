// Why a task fails or waits, for the pages of the task, its service and its stack.
import { html } from '../lib/preact.js';
import { counted, number } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall } from '../ui/live.js';
import { LastLines } from '../ui/logs.js';
import { firstFailure, taskName } from '../ui/overview.js';
import { Section } from '../ui/page.js';
import { href } from '../ui/route.js';
import { State, stateWord } from '../ui/state.js';
import { Text, Time } from '../ui/text.js';
import { Difference } from './service-history.js';
import { TaskNeeds } from './task-needs.js';

/** @param {Wire.Task} task */
const waits = (task) => task.status.state === 'PENDING' && task.desiredState !== 'SHUTDOWN';

/** Nothing for a task that neither waits nor has failed. @param {{task: Wire.Task}} props */
export function TaskCause({ task }) {
  if (waits(task)) return html`<${TaskNeeds} task=${task} />`;
  return (
    task.status.state === 'FAILED' &&
    html`<${Section} title="Why it failed"><div class="columns"><${Failures} task=${task} /></div><//>`
  );
}

/** The problem whose task tells the most. @param {Wire.Concern[]} problems */
export function withCause(problems) {
  const candidates = problems.filter((problem) => problem.kind === 'service' && problem.taskId);
  return candidates.find((problem) => !problem.causedBy) ?? candidates[0];
}

/** @param {{problem: Wire.Concern, stack: string}} props */
export function ProblemCause({ problem: { id, taskId, reason, failure }, stack }) {
  const { data, error } = useCall('Control/GetTask', { taskId }, reason);
  if (data && waits(data.task)) return html`<${TaskNeeds} task=${data.task} />`;
  if (!failure) {
    return data && html`<${Section} title="One of its tasks"><${Output} task=${data.task} /><//>`;
  }
  const source = failure.deploymentId && html`<${Source} stack=${stack} id=${failure.deploymentId} />`;
  return html`
    <${Section} title="Why it fails">
      <div class="columns">
        ${data ? html`<${Failures} task=${data.task} first=${failure.firstTaskId} restarts=${failure.restarts} />` : html`<${NoOutput} error=${error} failure=${failure} />`}
        ${failure.revision && html`<${LastChange} serviceId=${id} by="number" value=${failure.revision.number}>${source}<//>`}
      </div>
    <//>`;
}

/** After a rollback, only the deployment still names the failed task. @param {{deployment: Wire.Deployment}} props */
export function DeploymentCause({ deployment: { stack, id, failure } }) {
  const task = useCall('Control/GetTask', { taskId: failure.taskId }).data?.task;
  const revision = useCall('Revisions/ListStackRevisions', { stack }, id).data?.revisions.find(
    (each) => each.deployment === id,
  );
  const checksum = revision?.changes.find((change) => change.service === failure.service)?.after;
  if (!task?.nodeId) return null;
  return html`
    <${Section} title="Why it failed">
      <div class="columns">
        <${Failures} task=${task} />
        ${checksum !== undefined && html`<${LastChange} serviceId=${task.serviceId} by="checksum" value=${checksum} />`}
      </div>
    <//>`;
}

/** @param {{exitCode?: number | false, restarts: number}} props */
const Outcome = ({ exitCode, restarts }) => html`
  ${typeof exitCode === 'number' && html`<${State} tone="bad">exit code ${exitCode}<//>`}
  ${restarts > 0 && html`<strong>${counted(restarts, 'restart')}</strong>`}`;

/** The failure that began the task's crash loop, and the task's own. @param {{task: Wire.Task, first?: string, restarts?: number}} props */
function Failures({ task, first = firstFailure(task), restarts }) {
  return html`${first && first !== task.id && html`<${First} taskId=${first} />`}<${Output} task=${task} restarts=${restarts} />`;
}

/** @param {{taskId: string}} props */
function First({ taskId }) {
  const task = useCall('Control/GetTask', { taskId }).data?.task;
  return task && html`<${Output} task=${task} title="First failure" restarts=${0} />`;
}

/** @param {{task: Wire.Task, title?: string, restarts?: number}} props */
function Output({ task, title = 'Last output', restarts = number(task.annotations?.labels['osmia.restarts']) }) {
  const { state, container, err, message, timestamp } = task.status;
  const running = ['STARTING', 'RUNNING'].includes(state);
  const ended = ['FAILED', 'COMPLETE', 'SHUTDOWN'].includes(state);
  return html`
    <div class="card stack">
      <div class="row">
        <h3>${title} of ${link('task', task.id, taskName(task))}</h3>
        <${Outcome} exitCode=${state === 'COMPLETE' ? 0 : container?.exitCode || false} restarts=${restarts} />
        ${ended && html`<span class="muted"><${Time} value=${timestamp} /></span>`}
      </div>
      ${
        ended || running
          ? html`<${LastLines} taskId=${task.id} running=${running} />`
          : html`<p>None, since the task is ${stateWord(state)}: <${Text} value=${err || message} limit=${1000} /></p>`
      }
    </div>`;
}

/** @param {{failure: Wire.TaskFailure, error?: import('../api.js').ApiError}} props */
function NoOutput({ failure: { taskName, exited, exitCode, restarts }, error }) {
  const removed = 'The task was removed with its output. A longer task history keeps it.';
  return html`
    <div class="card stack">
      <div class="row"><h3><${Text} value=${taskName} /></h3><${Outcome} exitCode=${exited && exitCode} restarts=${restarts} /></div>
      <p class="muted"><${Text} value=${error?.code === 'NOT_FOUND' ? removed : error?.message} /></p>
    </div>`;
}

/** The revision that has brought the spec of the failed task. @param {{serviceId: string, by: 'number' | 'checksum', value: unknown, children: unknown}} props */
function LastChange({ serviceId, by, value, children }) {
  const revisions = useCall('Revisions/ListRevisions', { serviceId }, value).data?.revisions ?? [];
  const index = revisions.findLastIndex((each) => each[by] === value);
  const revision = revisions[index];
  if (!revision) return null;
  return html`
    <div class="card stack">
      <div>
        <h3>Last change before it: <a href=${href('services', serviceId, 'history')}>revision ${revision.number}</a></h3>
        <p class="muted"><${Time} value=${revision.time} />${revision.author && html` by <${Text} value=${revision.author} />`}${children}</p>
      </div>
      <${Difference} revision=${revision} former=${revisions[index - 1]} />
    </div>`;
}

/** @param {{stack: string, id: string}} props */
function Source({ stack, id }) {
  const source = useCall('Deployments/GetDeployment', { stack, id }).data?.source;
  return (
    stack &&
    source &&
    html`, in a <a href=${href('stacks', stack, 'history')}>deployment</a> (<${Text} value=${source} />)`
  );
}
