"""Creates a service, waits for it, updates it, resumes a watch, reads its logs, and removes it.

usage: python3 client.py CERTIFICATE_FOLDER

The modules api and osmia are generated from proto/; the page api.md of the manual has the command.
"""
import sys
from pathlib import Path

import grpc
from api import control_pb2, control_pb2_grpc, logbroker_pb2, logbroker_pb2_grpc, specs_pb2, types_pb2, watch_pb2, watch_pb2_grpc
from osmia import convergence_pb2, convergence_pb2_grpc

NAME = "hello-python"
TIMEOUT = 120  # seconds


def connect(folder):
    root, key, certificate = ((folder / name).read_bytes() for name in ("ca.pem", "key.pem", "cert.pem"))
    manager = (folder / "managers").read_text().split()[0]
    # The certificate of every manager has this name.
    options = [("grpc.ssl_target_name_override", "swarm-manager")]
    return grpc.secure_channel(manager, grpc.ssl_channel_credentials(root, key, certificate), options)


def create(control):
    spec = specs_pb2.ServiceSpec()
    spec.annotations.name = NAME
    spec.replicated.replicas = 1
    spec.task.container.image = "osmia/host"
    spec.task.container.command.extend(["sh", "-c", "echo starting; echo ready; touch ready; exec sleep 3600"])
    # With a health check, a task only counts as running when its program is ready.
    spec.task.container.healthcheck.test.extend(["CMD", "test", "-e", "ready"])
    spec.task.container.healthcheck.interval.FromMilliseconds(500)
    spec.task.container.healthcheck.start_period.FromSeconds(60)
    # A restart policy without a condition never restarts.
    spec.task.restart.condition = types_pb2.RestartPolicy.ANY
    spec.task.restart.delay.FromSeconds(1)
    return control.CreateService(control_pb2.CreateServiceRequest(spec=spec), timeout=TIMEOUT).service


def wait(channel, service_id):
    """Returns the number of tasks, once all of them run."""
    request = convergence_pb2.WatchConvergenceRequest(service_id=service_id)
    stream = convergence_pb2_grpc.ConvergenceStub(channel).WatchConvergence(request, timeout=TIMEOUT)
    try:
        for progress in stream:
            if progress.state == progress.CONVERGED:
                return progress.done
            if progress.state == progress.PAUSED:
                raise RuntimeError(progress.update_status.message)
    finally:
        stream.cancel()


def scale(control, service_id, replicas):
    """An update sends the whole spec, with the version that it is based on."""
    while True:
        service = control.GetService(control_pb2.GetServiceRequest(service_id=service_id), timeout=TIMEOUT).service
        service.spec.replicated.replicas = replicas
        request = control_pb2.UpdateServiceRequest(service_id=service_id, service_version=service.meta.version, spec=service.spec)
        try:
            return control.UpdateService(request, timeout=TIMEOUT).service
        except grpc.RpcError as error:
            if dict(error.trailing_metadata() or ()).get("osmia-code") != "STALE_VERSION":
                raise


def watch(channel, service_id, after, replicas):
    """Reads the changes after a version until the service has these replicas. Returns the version to resume from."""
    request = watch_pb2.WatchRequest(resume_from=after)
    request.entries.add(kind="service", action=watch_pb2.WATCH_ACTION_UPDATE).filters.add(id=service_id)
    stream = watch_pb2_grpc.WatchStub(channel).Watch(request, timeout=TIMEOUT)
    try:
        for message in stream:
            if any(event.object.service.spec.replicated.replicas == replicas for event in message.events):
                print(f"watch: scaled to {replicas}")
                return message.version
    finally:
        stream.cancel()


def print_logs(channel, service_id, last_lines):
    request = logbroker_pb2.SubscribeLogsRequest()
    request.selector.service_ids.append(service_id)
    request.options.tail = -last_lines - 1  # a positive number counts from the start
    for batch in logbroker_pb2_grpc.LogsStub(channel).SubscribeLogs(request, timeout=TIMEOUT):
        for line in batch.messages:
            print("log:", line.data.decode(errors="replace"), end="")


def main(folder):
    channel = connect(folder)
    control = control_pb2_grpc.ControlStub(channel)
    service = create(control)
    try:
        print(f"created {NAME}")
        print("running:", wait(channel, service.id))
        position = service.meta.version
        for replicas in (2, 3):
            # No watch is open during the update. The next one resumes where the last one ended, and misses nothing.
            scale(control, service.id, replicas)
            position = watch(channel, service.id, position, replicas)
        print("running:", wait(channel, service.id))
        print_logs(channel, service.id, last_lines=1)
    finally:
        control.RemoveService(control_pb2.RemoveServiceRequest(service_id=service.id), timeout=TIMEOUT)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]))
