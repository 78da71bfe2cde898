package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.program.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A round of reboots in its window, with three web servers beside the database. */
record UnattendedReboots(DatabaseCluster cluster) {

    private static final String WEB = """
            mkdir web; cd web
            cat >compose.yaml <<END
            services:
              web:
                build: ../database
                init: true
                command: python3 -m http.server 8000
                ports: ["80:8000"]
                labels: {osmia.ready: "tcp://:8000"}
                deploy: {replicas: 3, update_config: {order: start-first}}
            END
            osmia stack up
            """;
    private static final String VISITS = "exec curl -s -m 10 --noproxy '*' --rate 2/s"
            + " -w '%%{stderr}%%{http_code} %%header{date} %%{errormsg}\\n' 'http://%s/?[1-1000000]' 2>&1 >/dev/null";

    void play() throws Exception {
        Machine laptop = cluster.laptop.machine;
        cluster.first.sh(WEB);
        laptop.sh("osmia alert add phone https://ntfy.example.org/ops --preset ntfy --after 10s");
        List<Process> visitors = new ArrayList<>();
        try {
            for (Machine machine : cluster.machines) {
                machine.sh("echo 'f /run/reboot-required' >/etc/tmpfiles.d/ask.conf; touch /run/reboot-required");
                visitors.add(cluster.site.start(log(machine), VISITS.formatted(machine.publicAddress)));
            }
            assertThat(laptop.sh("osmia cluster doctor || true")).contains("waiting for a reboot: n1, n2, n3");
            laptop.sh(Guide.PRODUCTION.commands("Reboots", 0).replace("'0 1 * * 0'", "\"0 $(date -u +%-H) * * *\""));
            RebootWatch.bootEachOnce(cluster.machines);
            assertThat(laptop.sh("osmia node reboot")).endsWith("all machines have rebooted");
            assertThat(laptop.sh("osmia node ls")).doesNotContain("DRAIN");
            Site.await("the balance", () -> assertThat(cluster.where("docker ps -q -f name=web_web")).hasSize(3));
            for (Machine machine : cluster.machines) {
                RebootWatch.assertOneOutage(machine, cluster.site.lines(log(machine)));
            }
            // Two CPUs are too few for four machines.
            assertThat(cluster.site.lines("alerts.log").stream().flatMap(alert -> Stream.of(alert.split("\\\\n"))))
                    .filteredOn(line -> line.matches(".*(WARNING|CRITICAL).*"))
                    .allMatch(line -> line.contains("node-pressure"));
        } finally {
            visitors.forEach(Program::kill);
            laptop.sh("osmia plugin set reboots window=; osmia alert rm phone; osmia stack rm web");
        }
    }

    private static String log(Machine machine) {
        return machine + "-requests.log";
    }
}
