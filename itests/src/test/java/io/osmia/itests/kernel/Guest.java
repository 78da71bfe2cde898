package io.osmia.itests.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Prepared;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Debian under User-mode Linux, whose node is the worker {@code guest}. */
final class Guest {

    static final String ADDRESS = "10.0.5.1";

    private final Site site;
    private Process kernel;

    Guest(Site site) {
        this.site = site;
    }

    /**
     * Replaces the machine by a new one, and returns when its node has joined.
     *
     * @param systemd the release of Debian that systemd comes from: trixie or sid
     */
    void install(String systemd, Path debianPackage) throws IOException, InterruptedException {
        cutPower();
        if (site.osmia("node ls").contains("guest")) {
            site.osmia("node rm --force guest");
        }
        site.sh("unshare --mount sh \"$@\"", Site.SCRIPTS + "/install", Prepared.umlDisks() + "/" + systemd + ".img",
                debianPackage.toString());
        boot();
    }

    void boot() throws IOException {
        // The kernel signals its whole process group when it ends.
        kernel = site.start("console.log", "exec unshare --mount --pid --kill-child setsid sh '%s/boot' '%s' '%s'"
                .formatted(Site.SCRIPTS, Prepared.debian13(), Prepared.uml()));
        Site.await("the boot", () -> sh("true"));
        Site.await("the node", () -> sh("systemctl start osmia"));
        Site.await("its session", () -> assertThat(site.osmia("node ls")).containsPattern("guest .*READY"));
    }

    /** Runs a script that has to succeed, and returns its output. */
    String sh(String script) throws IOException, InterruptedException {
        return site.sh("ssh \"$@\"", "-F", "none", "-i", Prepared.umlDisks() + "/key", "-oBatchMode=yes",
                "-oLogLevel=error",
                "-oStrictHostKeyChecking=no", "-oUserKnownHostsFile=/dev/null", "-oConnectTimeout=30",
                "-oControlMaster=auto",
                "-oControlPersist=yes", "-oControlPath=/run/ssh-" + kernel.pid(), "root@" + ADDRESS,
                "set -e; " + script);
    }

    /** Returns how long the shutdown has taken. */
    Duration shutDown() throws IOException, InterruptedException {
        sh("systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff");
        long begun = System.nanoTime();
        assertThat(kernel.waitFor(Duration.ofMinutes(5))).as("the guest is off").isTrue();
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** The guest loses what it has not written to its disk yet. */
    void cutPower() {
        if (kernel != null) {
            List<ProcessHandle> all = kernel.descendants().toList();
            all.forEach(ProcessHandle::destroyForcibly);
            Site.await("the end of the guest", () -> assertThat(all).noneMatch(ProcessHandle::isAlive));
        }
    }

    /** The control groups and the journal. */
    String report() throws IOException, InterruptedException {
        return kernel != null && kernel.isAlive()
                ? sh("systemd-cgls --no-pager; journalctl --no-pager -o short-precise")
                : "The guest is off.";
    }
}
