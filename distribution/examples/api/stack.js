// Plans a stack, deploys two versions of it, watches each deployment, and takes the second one back.
// usage, beside the folder proto/:  node stack.js CERTIFICATE_FOLDER
const { randomUUID } = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const grpc = require('@grpc/grpc-js');
const loader = require('@grpc/proto-loader');

const STACK = 'hello-node';
const FILE = Buffer.from(`
services:
  web:
    image: osmia/host
    command: sleep 3600
    environment:
      GREETING: $GREETING
    deploy:
      update_config: {monitor: 1s}
      rollback_config: {monitor: 1s}
`);

function connect(folder) {
  // Without 'defaults', the state RUNNING would be missing, since its number is zero.
  const protocol = grpc.loadPackageDefinition(
    loader.loadSync('osmia/stacks.proto', { includeDirs: ['proto'], keepCase: true, enums: String, defaults: true }));
  const read = (name) => fs.readFileSync(path.join(folder, name));
  const manager = read('managers').toString().split('\n')[0];
  const tls = grpc.credentials.createSsl(read('ca.pem'), read('key.pem'), read('cert.pem'));
  // The certificate of every manager has this name.
  const open = (Stub) => new Stub(manager, tls, { 'grpc.ssl_target_name_override': 'swarm-manager' });
  return { stacks: open(protocol.osmia.v1.Stacks), deployments: open(protocol.osmia.v1.Deployments) };
}

/** Repeats a call while the cluster elects a leader. */
async function retry(attempt) {
  for (let left = 30; ; left--) {
    try {
      return await attempt();
    } catch (error) {
      if (error.code !== grpc.status.UNAVAILABLE || left === 0) throw error;
      await sleep(1000);
    }
  }
}

function call(api, method, request) {
  return retry(() => new Promise((resolve, reject) =>
    api.stacks[method](request, { deadline: Date.now() + 120_000 }, (error, answer) => (error ? reject(error) : resolve(answer)))));
}

function version(greeting) {
  return {
    stack: STACK,
    id: randomUUID(), // with an id, a repeated request takes effect once
    files: { 'stack.yml': FILE },
    stack_files: ['stack.yml'],
    variables: { GREETING: greeting },
  };
}

/** Makes a change, and waits for the cluster's verdict. */
async function deploy(api, method, request) {
  const { warnings, deployment } = await call(api, method, request);
  for (const warning of warnings) console.log('warning:', warning);
  if (!deployment) return 'up to date';
  // The stream ends after the final state.
  const states = await retry(() => api.deployments.WatchDeployment({ stack: STACK, id: deployment.id }).toArray());
  const { state, failure, reason } = states.at(-1);
  if (state !== 'SUCCEEDED') throw new Error(`${state}: ${failure?.reason ?? reason}`);
  return state;
}

async function main(folder) {
  const api = connect(folder);
  for (const { action, kind, name } of (await call(api, 'PlanStack', version('hello'))).changes) {
    console.log('plan:', action, kind, name);
  }
  for (const greeting of ['hello', 'bonjour']) {
    console.log(`deploy ${greeting}:`, await deploy(api, 'DeployStack', version(greeting)));
  }
  console.log('roll back:', await deploy(api, 'RollBackStack', { stack: STACK, id: randomUUID() }));
}

if (process.argv.length !== 3) {
  console.error('usage: node stack.js CERTIFICATE_FOLDER');
  process.exit(2);
}
main(process.argv[2]).catch((error) => {
  console.error(error.message);
  process.exitCode = 1;
});
