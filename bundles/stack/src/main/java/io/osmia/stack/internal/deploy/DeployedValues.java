package io.osmia.stack.internal.deploy;

import io.osmia.stack.internal.compose.UnsetVariables;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.YamlNumbers;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Compares the texts of a file with those that its service runs with, in the cluster or under Compose. A variable that is not set must
 * not empty one, and a number that Docker has printed in its own way stays so: it may be the password of a database by now.
 */
record DeployedValues(Value service, ServiceSpec deployed, List<String> environmentUnderCompose, Findings findings) {

    void keepIn(ServiceSpec.Builder wanted) {
        ContainerSpec present = deployed.getTask().getContainer();
        ContainerSpec.Builder container = wanted.getTaskBuilder().getContainerBuilder();
        Map<String, String> environment = new HashMap<>();
        (deployed.hasTask() ? present.getEnvList() : environmentUnderCompose).stream().map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2).forEach(pair -> environment.put(pair[0], pair[1]));
        compare(service.get("environment"), environment, (name, value) -> container
                .setEnv(container.getEnvList().indexOf(name + "=" + service.get("environment").get(name).text()),
                        name + "=" + value));
        compare(service.get("labels"), present.getLabelsMap(), container::putLabels);
        compare(service.get("sysctls"), present.getSysctlsMap(), container::putSysctls);
        compare(service.get("deploy").get("labels"), deployed.getAnnotations().getLabelsMap(),
                (key, value) -> wanted.getAnnotationsBuilder().putLabels(key, value));
        compare(service.get("logging").get("options"), deployed.getTask().getLogDriver().getOptionsMap(),
                (key, value) -> wanted.getTaskBuilder().getLogDriverBuilder().putOptions(key, value));
        refuseShorter(service.get("command"), String.join(" ", container.getArgsList()),
                String.join(" ", present.getArgsList()));
        refuseShorter(service.get("entrypoint"), String.join(" ", container.getCommandList()),
                String.join(" ", present.getCommandList()));
    }

    private void compare(Value mapping, Map<String, String> present, BiConsumer<String, String> keep) {
        mapping.map().forEach((key, entry) -> {
            String running = present.getOrDefault(key, "");
            refuseShorter(entry.named(key), entry.text(""), running);
            if (entry.style() == Value.Style.NUMERAL && running.equals(YamlNumbers.reprinted(entry.text()))) {
                keep.accept(key, running);
                findings.warn(entry, key + " keeps its current value, which is this text read as a number;"
                        + " put the text in quotes to use it as written");
            }
        });
    }

    private void refuseShorter(Value written, String wanted, String running) {
        if (wanted.length() < running.length()) {
            UnsetVariables.refuse(written,
                    "service " + service.key() + " would lose the value that " + written.key() + " has now", findings);
        }
    }
}
