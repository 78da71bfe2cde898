// The name of the cluster, for people who have several.
import { createContext, html, useContext } from '../lib/preact.js';
import { Text } from './text.js';

/** Empty if the cluster has no name. */
export const ClusterName = createContext('');

/** For the heading of a dialog that changes something. */
export function InCluster() {
  const name = useContext(ClusterName);
  return name && html`<span class="muted"> in <${Text} value=${name} limit=${40} /></span>`;
}
