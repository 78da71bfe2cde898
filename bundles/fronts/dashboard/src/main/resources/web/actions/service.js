import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { imageName } from '../ui/format.js';
import { isJob } from '../ui/overview.js';
import { go } from '../ui/route.js';
import { awaitsPromotion, isUpdating } from '../ui/service-state.js';
import { Action } from './action.js';
import { EditAction } from './edit.js';
import { FormAction } from './form.js';
import { registry, setImage } from './image.js';
import { describePromotion } from './promotion.js';
import { RebalanceAction } from './rebalance.js';
import { updateInStack, updateService } from './update.js';

// As on the command line, a guard against a mistyped number.
const MOST_REPLICAS = 100_000;

/** @param {{service: Wire.ServiceSummary, stored: Wire.Service}} props */
export function ServiceActions({ service, stored }) {
  const { id, name } = service;
  const { annotations, replicated, task } = stored.spec;
  const scale = (/** @type {string} */ value) =>
    updateInStack(service, (spec) => {
      if (spec.replicated) spec.replicated.replicas = `${Number(value)}`;
    });
  const restart = () =>
    updateService(id, (spec) => {
      spec.task.forceUpdate = /** @type {Wire.Int64} */ (`${BigInt(spec.task.forceUpdate) + 1n}`);
    });
  const rollBack = () => updateInStack(service, () => {}, 'PREVIOUS');
  // Unlike Promotions/PromoteService, an update with this label can be planned, and promotes only the planned spec.
  const promote = async () => ({
    ...(await updateService(id, (spec) => Object.assign(spec.annotations.labels, { 'osmia.promote': 'now' }))),
    details: await describePromotion(id),
  });
  async function changeImage(/** @type {string} */ value) {
    let warning = '';
    const change = await updateInStack(service, async (spec) => {
      warning = await setImage(spec.task, value.trim());
    });
    return { ...change, warnings: [warning, ...change.warnings] };
  }
  /** @returns {Promise<import('./action.js').Change>} */
  const remove = async () => ({
    planned: { removeService: { serviceId: id } },
    apply: () => call('Control/RemoveService', { serviceId: id }).then(() => go('services')),
  });
  const replicas = {
    label: 'Replicas',
    initial: replicated?.replicas,
    attributes: { type: 'number', min: 0, max: MOST_REPLICAS },
  };
  const image = {
    label: 'Image',
    initial: imageName(task.container?.image),
    planOnSubmit: true,
    attributes: { spellcheck: false, autocapitalize: 'off' },
  };
  return html`
    <${Action} label="Promote" subject=${name} offered=${awaitsPromotion(service)} prepare=${promote} primary
      explanation="Continues a canary update with the remaining tasks, or switches new connections to the new tasks of a blue-green update." />
    <${FormAction} label="Run now" subject=${name} offered=${isJob(service)} submit=${() => call('Jobs/RunJob', { serviceId: id })}
      explanation="Starts the job now. If it is already running, its overlap setting decides what happens." />
    <${Action} label="Scale" subject=${name} offered=${Boolean(replicated)} prepare=${scale} field=${replicas} />
    <${Action} label="Change image" subject=${name} offered=${Boolean(task.container)} prepare=${changeImage}
      field=${image} />
    <${EditAction} service=${service} spec=${stored.spec} />
    <${Action} label="Restart" subject=${name} offered=${!annotations.labels['osmia.schedule']} prepare=${restart}
      explanation="Replaces all tasks in a rolling update, using the service's update settings." />
    <${RebalanceAction} subject=${name} serviceIds=${[id]} offered=${Boolean(replicated) && !isUpdating(service)} />
    <${Action} label="Roll back" subject=${name} offered=${Boolean(stored.previousSpec)} prepare=${rollBack}
      explanation="Reverts the service to its previous revision." />
    <${Action} label="Remove" subject=${name} prepare=${remove} danger explanation="Stops the tasks and removes the service. Volumes are kept." />`;
}

/** As `osmia service rollback --to`. @param {{service: Wire.ServiceSummary, number: string, spec: Wire.ServiceSpec}} props */
export function RestoreAction({ service, number, spec: former }) {
  const restore = () =>
    updateInStack(service, (spec) => {
      const {
        replicated,
        task: { container },
      } = spec;
      for (const field of Object.keys(spec)) Reflect.deleteProperty(spec, field);
      Object.assign(spec, structuredClone(former), replicated && { replicated });
      // The history holds no credentials.
      if (container && spec.task.container && registry(container.image) === registry(spec.task.container.image)) {
        spec.task.container.pullOptions = container.pullOptions;
      }
    });
  return html`
    <${Action} label="Roll back to ${number}" subject=${service.name} prepare=${restore}
      explanation="Updates the service to the spec of this revision. The number of replicas does not change." />`;
}
