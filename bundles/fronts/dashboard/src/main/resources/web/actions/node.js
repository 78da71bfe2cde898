import { html } from '../lib/preact.js';
import { nodeName } from '../ui/overview.js';
import { Action } from './action.js';
import { updateNode } from './update.js';

/** @param {{node: Wire.NodeSummary}} props */
export function NodeActions({ node }) {
  const set = (/** @type {Wire.NodeSpec['availability']} */ availability) => () =>
    updateNode(node.id, (spec) => {
      spec.availability = availability;
    });
  const manager = node.role === 'MANAGER';
  const setRole = (/** @type {Wire.NodeSpec['desiredRole']} */ desiredRole) => () =>
    updateNode(node.id, (spec) => {
      spec.desiredRole = desiredRole;
    });
  const setLabel = (/** @type {string} */ pair) =>
    updateNode(node.id, (spec) => {
      const [key = '', ...value] = pair.split('=');
      if (!key.trim()) throw new Error('Write the label as key=value.');
      spec.annotations = {
        ...spec.annotations,
        labels: { ...spec.annotations?.labels, [key.trim()]: value.join('=').trim() },
      };
    });
  const removeLabel = (/** @type {string} */ key) =>
    updateNode(node.id, (spec) => delete spec.annotations?.labels[key]);
  const keys = Object.keys(node.labels).sort();
  return html`
    <${Action} forOperators label="Set a label" subject=${nodeName(node)} prepare=${setLabel}
      field=${{ label: 'Label', initial: '', planOnSubmit: true, attributes: { placeholder: 'key=value' } }} />
    <${Action} forOperators label="Remove a label" subject=${nodeName(node)} offered=${keys.length > 0} prepare=${removeLabel}
      field=${{ label: 'Key', initial: keys[0], attributes: {} }} />
    <${Action} forOperators label="Make manager" subject=${nodeName(node)} offered=${!manager} prepare=${setRole('MANAGER')}
      explanation="The node gets a copy of the cluster's state, including all secrets, and counts towards the quorum. Keep an odd number of managers." />
    <${Action} forOperators label="Make worker" subject=${nodeName(node)} offered=${manager} prepare=${setRole('WORKER')}
      explanation="The node leaves the quorum, and no longer serves the API or a dashboard." />
    <${Action} forOperators label="Activate" subject=${nodeName(node)} offered=${node.availability !== 'ACTIVE'} prepare=${set('ACTIVE')}
      explanation="New tasks can be scheduled on the node again. Running tasks do not move back until their service is rebalanced." />
    <${Action} forOperators label="Drain" subject=${nodeName(node)} offered=${node.availability !== 'DRAIN'} prepare=${set('DRAIN')}
      explanation="The tasks of the node move to other nodes, and it gets no new ones." />`;
}
