import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { Action } from './action.js';

/** @param {{subject: string, serviceIds: string[], offered: boolean}} props no ids mean all replicated services */
export function RebalanceAction({ subject, serviceIds, offered }) {
  const rebalance = async () => ({
    planned: { rebalance: { serviceIds } },
    apply: () => call('Rebalancing/Rebalance', { serviceIds }),
  });
  return html`
    <${Action} forOperators label="Rebalance" subject=${subject} offered=${offered} prepare=${rebalance}
      explanation="Redistributes running tasks, for example after a node was added. Moves as few tasks as possible." />`;
}
