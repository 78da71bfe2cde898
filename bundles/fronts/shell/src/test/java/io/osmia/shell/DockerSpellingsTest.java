package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command and flag spellings of {@code docker service} (rule 10.3.12). */
class DockerSpellingsTest {

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private ServiceSpec created(String line, String... more) {
        cli.control.changes.clear();
        cli.prints("created\n",
                Stream.concat(Stream.of(("service create --name web " + line).split(" ")), Stream.of(more))
                        .toArray(String[]::new));
        return cli.control.onlyChange(CreateServiceRequest.class).getSpec();
    }

    private ContainerSpec container(String line, String... more) {
        return created(line, more).getTask().getContainer();
    }

    private UpdateServiceRequest updated(ServiceSpec spec, String line) {
        cli.control.services.clear();
        cli.control.services.add(Service.newBuilder().setId("id1").setSpec(spec).setPreviousSpec(spec).build());
        cli.control.changes.clear();
        assertThat(cli.run(("service " + line).split(" ")).err()).isEmpty();
        return cli.control.onlyChange(UpdateServiceRequest.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -p 80:80 nginx | -p 80:80 --image nginx
            i sh -c date -h | --image i --args sh --args -c --args date --args -h
            -d -q -e A=1 -l a=b -u me -w /w -t i | --env A=1 --label a=b --user me --dir /w --tty --image i
            --init i | --image i --init
            --cap-add A --cap-drop B i | --add-capability A --rm-capability B i
            --limit-cpu 2 --reserve-cpu 1 i | --cpu-limit 2 --cpu-reservation 1 i
            --limit-memory 2G --reserve-memory 1G i | --memory-limit 2g --memory-reservation 1g i
            --generic-resource a=1 --generic-resource b=2 i | --generic-resources a=1,b=2 i
            --restart-condition on-failure i | --restart-condition failure i
            --update-failure-action rollback i | --update-on-failure rollback i
            --rollback-failure-action continue i | --rollback-on-failure continue i
            --mount type=bind,source=/a,target=/b,readonly i | --bind /a:/b:ro i
            --mount src=data,dst=/b -l osmia.volumes=stay i | --volume data:/b --volume-policy stay i
            --mount type=tmpfs,dst=/t,tmpfs-size=1m,tmpfs-mode=1777 i | --tmpfs /t:size=1m,mode=1777 i
            """)
    void bothSpellingsGiveTheSameSpec(String docker, String own) {
        assertThat(created(docker)).isEqualTo(created(own));
    }

    @Test
    void fieldsOfTheContainerHaveFlags() {
        assertThat(container("--group g --sysctl a.b=1 --limit-pids 9 --container-label k=v --isolation default"
                + " --host db:10.0.0.5 --host=six:::1 --add-host gw=host-gateway --read-only i"))
                .isEqualTo(ContainerSpec.newBuilder().setImage("i").addGroups("g").putSysctls("a.b", "1")
                        .setPidsLimit(9)
                        .putLabels("k", "v").addHosts("10.0.0.5 db").addHosts("::1 six").addHosts("host-gateway gw")
                        .setReadOnly(true).build());
    }

    @Test
    void anEntryPointIsDividedIntoWords() {
        assertThat(container("--entrypoint", "sh -c 'a  \"b\"' \"\" c\\ d", "i").getCommandList())
                .containsExactly("sh", "-c", "a  \"b\"", "", "c d");
    }

    @Test
    void aVolumeHasOptionsWithCommas() {
        Mount.VolumeOptions options = container("--mount dst=/d,volume-driver=local,volume-opt=type=nfs,"
                + "\"volume-opt=o=addr=10.0.0.1,rw\",volume-nocopy,volume-label=a=b,volume-subpath=s i")
                .getMounts(0).getVolumeOptions();
        Mount.VolumeOptions.Builder expected =
                Mount.VolumeOptions.newBuilder().setNocopy(true).putLabels("a", "b").setSubpath("s");
        expected.getDriverConfigBuilder().setName("local").putOptions("type", "nfs").putOptions("o",
                "addr=10.0.0.1,rw");
        assertThat(options).isEqualTo(expected.build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --mount type=bind,src=/a,dst=/b,volume-nocopy i | only for type=volume
            --mount src=/a,dst=/b i | needs type=bind
            --mount dst=/b,"volume-opt=a=b i | quotes are not closed
            --mount dst=/b, i | a field is empty
            --mount type=nfs,dst=/b i | type must be one of bind, volume
            --add-host db i | write it as db:10.0.0.5
            --host manager:4242 i | --host needs --certificates
            --entrypoint a --command b i | either --command or --entrypoint
            --entrypoint "a i | is not closed
            --args a i b | either with --args or after the image
            --wait -d i | either --wait or --detach
            --credential-spec file://a i | is not supported
            """)
    void whatCannotBeMeantIsRefused(String line, String reason) {
        assertThat(cli.refusal(2, ("service create --name web " + line).split(" "))).contains(reason);
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void atATerminalAFlagBehindTheImageNeedsTwoDashes() {
        cli.atTerminal = true;

        assertThat(cli.run("service", "create", "--name", "web", "i", "--plan").err()).contains("--plan comes after");
        assertThat(cli.control.changes).isEmpty();
        assertThat(cli.run("service", "create", "--name", "web", "--", "i", "--plan").err()).doesNotContain("--plan");
        assertThat(cli.control.onlyChange(CreateServiceRequest.class).getSpec().getTask().getContainer().getArgsList())
                .containsExactly("--plan");
    }

    @Test
    void aFlagBehindTheImageIsAnArgumentWithAWarning() {
        assertThat(cli.run("service", "create", "--name", "web", "i", "--replicas", "3").err())
                .contains("warning: --replicas comes after the image");
        assertThat(cli.control.onlyChange(CreateServiceRequest.class).getSpec().getTask().getContainer().getArgsList())
                .containsExactly("--replicas", "3");
    }

    @Test
    void withoutDetachTheCommandWaitsAndQuietHidesTheProgress() {
        cli.control.services.add(Samples.service("created", "web", 1));
        assertThat(cli.run("service", "create", "--name", "a", "--detach=false", "--timeout=1s", "i").err())
                .hasLineCount(2);
        cli.refusal(4, "service", "create", "--name", "b", "--detach=false", "--timeout=1s", "-q", "i");
    }

    @Test
    void anUpdateChangesSingleEntries() {
        ServiceSpec before =
                created("--group a --group b --sysctl a=1 --container-label a=1 --dns 1.1.1.1 --dns-search a"
                        + " --host a:10.0.0.1 --host b:10.0.0.2 --host c:10.0.0.3 --volume v:/v:ro i");
        ServiceSpec after =
                created("--group b --group c --sysctl b=2 --container-label a=2 --dns 2.2.2.2 --dns-option ndots:2"
                        + " --host c:10.0.0.3 --host d:10.0.0.4 --mount src=v,dst=/v,ro --mount type=bind,src=/a,dst=/a i");
        assertThat(updated(before,
                "update --group-rm a --group-add c --sysctl-rm a --sysctl-add b=2 --container-label-add a=2"
                        + " --dns-rm 1.1.1.1 --dns-add 2.2.2.2 --dns-search-rm a --dns-option-add ndots:2 --host-rm a"
                        + " --host-rm b:10.0.0.2 --host-add d:10.0.0.4 --mount-add type=bind,src=/a,dst=/a web")
                .getSpec())
                .isEqualTo(after);
        assertThat(cli.refusal(1, "service", "update", "--host-rm", "c:10.9.9.9", "web")).contains("there is no host");
    }

    @Test
    void restartReplacesTheTasksAndRollbackIsAFlagOfUpdate() {
        ServiceSpec spec = created("i");
        assertThat(updated(spec, "restart web").getSpec().getTask().getForceUpdate()).isOne();
        assertThat(updated(spec, "update --rollback web").getRollback())
                .isEqualTo(UpdateServiceRequest.Rollback.PREVIOUS);
        assertThat(cli.refusal(2, "service", "update", "--rollback", "--replicas", "5", "web"))
                .contains("cannot be combined");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "node", "network", "volume", "secret", "config", "stack", "plugin", "task",
        "team"})
    void listAndRemoveAreAliases(String group) {
        assertThat(cli.run(group, "list", "--help").out()).contains("Usage: osmia " + group + " ls");
        assertThat(cli.run(group, "remove", "--help")).isEqualTo(cli.run(group, "rm", "--help"));
    }

    @ParameterizedTest
    @CsvSource({"service inspect, -f, --format", "node inspect, -f, --format", "network inspect, -f, --format",
        "volume inspect, -f, --format",
        "secret inspect, -f, --format", "plugin inspect, -f, --format", "network create, -d, --driver",
        "config create, -l, --label"})
    void shortFlagsAreDockers(String command, String brief, String full) {
        cli.control.services.add(Samples.service("id1", "web", 1));

        assertThat(cli.run((command + " " + brief + " json web").split(" ")))
                .isEqualTo(cli.run((command + " " + full + " json web").split(" ")));
    }

    @Test
    void theHelpHasHeadings() {
        assertThat(cli.run("service", "create", "--help").out())
                .containsSubsequence("--name", "\nProgram:\n", "--image", "\nHealth check:\n", "--health-cmd",
                        "\nConnection:\n");
        assertThat(cli.run("plugin", "rm", "--help").out()).contains("Usage: osmia plugin remove");
    }

    @Test
    void rolesAreAListAmongTheLabelsOfTheContainer() {
        ServiceSpec spec = created("--role a=http://:1/?x=y --role b=tcp://:2 --container-label k=v i");

        assertThat(
                updated(spec, "update web --role-rm b --role-add c=tcp://:3 --container-label l=w").getSpec().getTask()
                        .getContainer().getLabelsMap())
                .isEqualTo(Map.of("osmia.role.a", "http://:1/?x=y", "osmia.role.c", "tcp://:3", "l", "w"));
    }
}
