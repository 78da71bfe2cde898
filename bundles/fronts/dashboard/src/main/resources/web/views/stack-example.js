import { useNodes, useOperator } from '../ui/live.js';

const CONTAINER = `services:
  web:
    image: nginx
    ports: ["8080:80"]
`;

const PROCESS = `services:
  clock:
    image: osmia/host  # a program of the node's machine
    command: sh -c 'while :; do date; sleep 5; done'
    environment:
      PASSWORD: {secret: password}
    deploy:
      replicas: 2
secrets:
  password:
    environment: PASSWORD
`;

/** A Compose file with its variables, once the nodes are known. The node of `quickstart` may have neither an engine nor networks. */
export function useExample() {
  const nodes = useNodes().data;
  const operator = useOperator();
  if (!nodes) return null;
  return operator && nodes.some((node) => node.engineLabels['osmia.process.mode'])
    ? { file: PROCESS, variables: 'PASSWORD=sesame' }
    : { file: CONTAINER, variables: '' };
}
