"""Uses services, tasks, nodes, networks, secrets and configs with Python's Docker client. Argument: an image with busybox."""
import sys
import time

import docker
from docker import types

client = docker.from_env(version="auto")


def wait(what, condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, what
        time.sleep(0.1)


def running(service):
    return sorted(task["ID"] for task in service.tasks({"desired-state": "running"}) if task["Status"]["State"] == "running")


def labelled(node, labels):
    """False if the node's own report has changed its version since it was read."""
    node.reload()
    try:
        return node.update({**node.attrs["Spec"], "Labels": labels})
    except docker.errors.APIError as error:
        assert "update out of sequence" in error.explanation, error
        return False


def refused(status, call):
    try:
        call()
    except docker.errors.APIError as error:
        assert error.status_code == status, error
        return error.explanation
    raise AssertionError("not refused")


assert client.ping()
assert client.swarm.attrs["JoinTokens"]["Worker"].startswith("SWMTKN-1-")

node = client.nodes.get(client.info()["Swarm"]["NodeID"])
wait("the label is set", lambda: labelled(node, {"python": "yes"}))
assert client.nodes.list(filters={"node.label": "python=yes"}) == [node]
wait("the label is removed", lambda: labelled(node, {}))

network = client.networks.create("py_net", driver="overlay", labels={"python": "yes"})
secret = client.secrets.create(name="py_secret", data=b"sesame\n")
config = client.configs.create(name="py_config", data=b"page\n")
assert client.networks.list(names=["py_net"]) == [network]
assert client.secrets.list(filters={"name": "py_"}) == [secret]
assert client.configs.get("py_config").attrs["Spec"]["Data"] == "cGFnZQo="

service = client.services.create(
    sys.argv[1], ["sh", "-c", "cat /run/secrets/py_secret /py_config; exec sleep 1000"], name="py_web", networks=["py_net"],
    secrets=[types.SecretReference(secret.id, "py_secret")], configs=[types.ConfigReference(config.id, "py_config")],
    mode=types.ServiceMode("replicated", 1), stop_signal="KILL", restart_policy=types.RestartPolicy("on-failure"),
    update_config=types.UpdateConfig(order="start-first"))
wait("the task runs", lambda: running(service))
first = running(service)
wait("the output", lambda: b"".join(service.logs(stdout=True)) == b"sesame\npage\n")
task = client.api.inspect_task(first[0])
assert task["NetworksAttachments"][0]["Network"]["ID"] == network.id

service.reload()
service.scale(2)
wait("two tasks run", lambda: len(running(service)) == 2)
assert first[0] in running(service) and len(service.tasks()) == 2
assert refused(500, lambda: service.scale(3)).endswith("update out of sequence")
assert "in use" in refused(400, secret.remove)

service.reload()
service.force_update()
wait("the first task is replaced", lambda: first[0] not in running(service))

for one in service, network, secret, config:
    one.remove()
refused(404, lambda: client.services.get("py_web"))
