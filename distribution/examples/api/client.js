// Creates a service, waits for it, updates it, resumes a watch, reads its logs, and removes it.
// usage, beside the folder proto/:  node client.js CERTIFICATE_FOLDER
const fs = require('node:fs');
const path = require('node:path');
const grpc = require('@grpc/grpc-js');
const loader = require('@grpc/proto-loader');

const NAME = 'hello-node';
const FILES = ['api/control.proto', 'api/watch.proto', 'api/logbroker.proto', 'osmia/convergence.proto'];
const deadline = () => ({ deadline: Date.now() + 120_000 });

function connect(folder) {
  const protocol = grpc.loadPackageDefinition(
    loader.loadSync(FILES, { includeDirs: ['proto'], keepCase: true, enums: String, longs: String, arrays: true }));
  const read = (name) => fs.readFileSync(path.join(folder, name));
  const manager = read('managers').toString().split('\n')[0];
  const tls = grpc.credentials.createSsl(read('ca.pem'), read('key.pem'), read('cert.pem'));
  // The certificate of every manager has this name.
  const open = (Stub) => new Stub(manager, tls, { 'grpc.ssl_target_name_override': 'swarm-manager' });
  const { Control, Watch, Logs } = protocol.docker.swarmkit.v1;
  return { control: open(Control), watch: open(Watch), logs: open(Logs), convergence: open(protocol.osmia.v1.Convergence) };
}

function call(api, method, request) {
  return new Promise((resolve, reject) =>
    api.control[method](request, deadline(), (error, answer) => (error ? reject(error) : resolve(answer))));
}

/** Returns the first wanted message of a stream, and ends the stream. */
async function first(stream, isWanted) {
  try {
    for await (const message of stream) {
      if (isWanted(message)) return message;
    }
    throw new Error('the stream has ended');
  } finally {
    stream.on('error', () => {}); // the library reports the cancellation as an error
    stream.cancel();
  }
}

async function create(api) {
  const spec = {
    annotations: { name: NAME },
    replicated: { replicas: 1 },
    task: {
      container: {
        image: 'osmia/host',
        command: ['sh', '-c', 'echo starting; echo ready; touch ready; exec sleep 3600'],
        // With a health check, a task only counts as running when its program is ready.
        healthcheck: { test: ['CMD', 'test', '-e', 'ready'], interval: { nanos: 500e6 }, start_period: { seconds: 60 } },
      },
      // A restart policy without a condition never restarts.
      restart: { condition: 'ANY', delay: { seconds: 1 } },
    },
  };
  return (await call(api, 'CreateService', { spec })).service;
}

/** Returns the number of tasks, once all of them run. */
async function wait(api, id) {
  const stream = api.convergence.WatchConvergence({ service_id: id }, deadline());
  const progress = await first(stream, ({ state }) => state === 'CONVERGED' || state === 'PAUSED');
  if (progress.state === 'PAUSED') throw new Error(progress.update_status.message);
  return progress.done;
}

/** An update sends the whole spec, with the version that it is based on. */
async function scale(api, id, replicas) {
  while (true) {
    const { service } = await call(api, 'GetService', { service_id: id });
    service.spec.replicated.replicas = replicas;
    try {
      return await call(api, 'UpdateService', { service_id: id, service_version: service.meta.version, spec: service.spec });
    } catch (error) {
      if (error.metadata?.get('osmia-code')[0] !== 'STALE_VERSION') throw error;
    }
  }
}

/** Reads the changes after a version until the service has these replicas. Returns the version to resume from. */
async function watch(api, id, after, replicas) {
  const entries = [{ kind: 'service', action: 'WATCH_ACTION_UPDATE', filters: [{ id }] }];
  const stream = api.watch.Watch({ entries, resume_from: after }, deadline());
  const isScaled = (event) => Number(event.object.service.spec.replicated.replicas) === replicas;
  const message = await first(stream, ({ events }) => events.some(isScaled));
  console.log(`watch: scaled to ${replicas}`);
  return message.version;
}

async function printLogs(api, id, lastLines) {
  // A positive tail counts from the start.
  const request = { selector: { service_ids: [id] }, options: { tail: -lastLines - 1 } };
  for await (const batch of api.logs.SubscribeLogs(request, deadline())) {
    for (const line of batch.messages) process.stdout.write(`log: ${line.data}`);
  }
}

async function main(folder) {
  const api = connect(folder);
  const service = await create(api);
  try {
    console.log(`created ${NAME}`);
    console.log('running:', await wait(api, service.id));
    let position = service.meta.version;
    for (const replicas of [2, 3]) {
      // No watch is open during the update. The next one resumes where the last one ended, and misses nothing.
      await scale(api, service.id, replicas);
      position = await watch(api, service.id, position, replicas);
    }
    console.log('running:', await wait(api, service.id));
    await printLogs(api, service.id, 1);
  } finally {
    await call(api, 'RemoveService', { service_id: service.id });
  }
}

if (process.argv.length !== 3) {
  console.error('usage: node client.js CERTIFICATE_FOLDER');
  process.exit(2);
}
main(process.argv[2]).catch((error) => {
  console.error(error.message, ...(error.metadata?.get('osmia-warning') ?? []));
  process.exitCode = 1;
});
