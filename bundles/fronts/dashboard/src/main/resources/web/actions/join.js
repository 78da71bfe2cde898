import { html } from '../lib/preact.js';
import { useCall } from '../ui/live.js';
import { Pending } from '../ui/page.js';
import { Notice } from '../ui/state.js';
import { Command } from '../ui/text.js';
import { FormAction } from './form.js';

const LOOPBACK = /^(127\.[\d.]+|localhost|\[[0:]+1\]):\d+$/;

/** @param {{leaderId: string}} props */
export const JoinAction = ({ leaderId }) => html`
  <${FormAction} forOperators primary label="Add a node" offered=${Boolean(leaderId)}
    explanation="Install Osmia on the machine, and run this command there. Keep the token secret: anyone who has it can join the cluster.">
    <${Commands} leaderId=${leaderId} />
  <//>`;

/** @param {{leaderId: string}} props */
function Commands({ leaderId }) {
  const clusters = useCall('Control/ListClusters', {});
  const leader = useCall('Control/GetNode', { nodeId: leaderId });
  const tokens = clusters.data?.clusters[0].rootCa.joinTokens;
  const address = leader.data?.node.managerStatus?.addr;
  if (!tokens || !address) return html`<${Pending} error=${clusters.error ?? leader.error} />`;
  const command = (/** @type {string} */ token) =>
    html`<${Command} value="osmia node --join-addr ${address} --join-token ${token}" />`;
  return html`
    ${
      LOOPBACK.test(address) &&
      html`
        <${Notice} tone="warn">
          <p>No other machine can join: this manager only listens on a loopback address, as it does after <code>osmia quickstart</code>.</p>
          <p>To add machines, start the manager with <code>osmia node</code> on an address that they can reach.</p>
        <//>`
    }
    ${command(tokens.worker)}
    <details><summary>As a manager</summary><div class="stack">${command(tokens.manager)}</div></details>`;
}
