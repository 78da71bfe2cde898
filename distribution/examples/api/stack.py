"""Plans a stack, deploys two versions of it, watches each deployment, and takes the second one back.

usage: python3 stack.py CERTIFICATE_FOLDER

The modules api and osmia are generated from proto/; the page api.md of the manual has the command.
"""
import sys
import time
import uuid
from pathlib import Path

import grpc
from client import TIMEOUT, connect
from osmia import deployments_pb2, deployments_pb2_grpc, plan_pb2, stacks_pb2, stacks_pb2_grpc

STACK = "hello-python"
FILE = b"""
services:
  web:
    image: osmia/host
    command: sleep 3600
    environment:
      GREETING: $GREETING
    deploy:
      update_config: {monitor: 1s}
      rollback_config: {monitor: 1s}
"""


def retry(call):
    """Repeats a call while the cluster elects a leader."""
    for _ in range(30):
        try:
            return call()
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.UNAVAILABLE:
                raise
            time.sleep(1)
    return call()


def version(greeting):
    # With an id, a repeated request takes effect once.
    return stacks_pb2.DeployStackRequest(
        stack=STACK, id=str(uuid.uuid4()), files={"stack.yml": FILE}, stack_files=["stack.yml"],
        variables={"GREETING": greeting})


def deploy(channel, method, request):
    """Makes a change, and waits for the cluster's verdict."""
    response = retry(lambda: method(request, timeout=TIMEOUT))
    for warning in response.warnings:
        print("warning:", warning)
    if not response.HasField("deployment"):
        return "up to date"
    deployments = deployments_pb2_grpc.DeploymentsStub(channel)
    watch = deployments_pb2.DeploymentRequest(stack=STACK, id=response.deployment.id)
    # The stream ends after the final state.
    last = retry(lambda: list(deployments.WatchDeployment(watch))[-1])
    state = deployments_pb2.Deployment.State.Name(last.state)
    if state != "SUCCEEDED":
        sys.exit(f"{state}: {last.failure.reason or last.reason}")
    return state


def main(folder):
    channel = connect(folder)
    stacks = stacks_pb2_grpc.StacksStub(channel)
    for change in stacks.PlanStack(version("hello"), timeout=TIMEOUT).changes:
        print("plan:", plan_pb2.ObjectChange.Action.Name(change.action), change.kind, change.name)
    for greeting in ("hello", "bonjour"):
        print(f"deploy {greeting}:", deploy(channel, stacks.DeployStack, version(greeting)))
    back = stacks_pb2.RollBackStackRequest(stack=STACK, id=str(uuid.uuid4()))
    print("roll back:", deploy(channel, stacks.RollBackStack, back))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]))
