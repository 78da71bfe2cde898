package io.osmia.addon.baseline;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.admission.ReviewedService;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.HostAccess;
import io.osmia.api.executor.Privileges;
import io.osmia.api.executor.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The rules about images, limits, and a workload's rights on its machine. */
final class WorkloadRules {

    private static final String HOST_IMAGE = "docker.io/osmia/host";

    /** Both Docker and Podman grant these anyway. Careful stack files drop all, and add some of them again. */
    private static final Set<String> DEFAULT_CAPABILITIES = Set.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL",
            "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT");

    /** With other drivers and options the engine opens the machine's files and sockets. */
    private static final Set<String> LOG_DRIVERS = Set.of("", "json-file", "local", "journald", "none");
    private static final Set<String> LOG_OPTIONS =
            Set.of("max-size", "max-file", "compress", "tag", "labels", "env", "mode", "max-buffer-size");

    private WorkloadRules() {}

    static void check(Review review, ReviewedService service) {
        image(review, service);
        ResourceAmounts limits = service.resources().limits();
        if (review.config().limits() && (limits.nanoCpus() <= 0 || limits.memoryBytes() <= 0)) {
            review.refuse("limits", "a CPU or memory limit is missing", "deploy", "resources", "limits");
        }
        if (review.isLimited() || review.config().everybody()) {
            isolation(review, service);
            privileges(review, service.workload());
            Driver log = service.logDriver();
            if (!LOG_DRIVERS.contains(log.name()) || !LOG_OPTIONS.containsAll(log.options().keySet())) {
                review.refuse("log-drivers",
                        "this log driver, or one of its options, acts with the rights of the engine", "logging");
            }
        }
    }

    private static void image(Review review, ReviewedService service) {
        String repository = service.repository();
        String[] registries = review.config().registries();
        if (!String.join("", registries).isBlank() && !isProcess(service)
                && !isBelow(repository, review.entries(registries))) {
            review.refuseUnless(review.setting("registries", repository), "registries",
                    "the image " + repository + " is not from an allowed registry", "image");
        }
        // Docker's official images are public, so a login adds no access to them.
        if (review.isLimited() && service.uses().stream().anyMatch(use -> use.kind().equals("login"))
                && !repository.startsWith("docker.io/library/")
                && !isBelow(repository, review.entries(review.config().logins()))) {
            review.refuseUnless(review.setting("logins", repository), "logins",
                    "the image would be pulled with the cluster's registry credentials; send your own with --with-registry-auth",
                    "image");
        }
    }

    private static boolean isBelow(String repository, List<String> paths) {
        return paths.stream().anyMatch(path -> (repository + "/").startsWith(path.endsWith("/") ? path : path + "/"));
    }

    static boolean isProcess(ReviewedService service) {
        return !service.kind().equals(ReviewedService.CONTAINER)
                && (service.repository().equals(HOST_IMAGE) || !service.workload().genericKind().isEmpty());
    }

    private static void isolation(Review review, ReviewedService service) {
        HostAccess host = service.workload().privileges().host();
        if (isProcess(service)) {
            review.refuse("host-processes", "the service's tasks would run outside of a container", "image");
        }
        if (host.privileged()) {
            review.refuse("privileged", "a privileged container has full access to its host", "privileged");
        }
        if (!host.devices().isEmpty() || !host.cdiNames().isEmpty() || !host.gpus().isEmpty()) {
            review.refuse("devices", "the container requests host devices", "devices");
        }
        ResourceAmounts reserved = service.resources().reservations();
        if (!reserved.discrete().isEmpty() || !reserved.named().isEmpty()) {
            review.refuse("devices", "the container reserves generic resources, such as GPUs", "deploy", "resources",
                    "reservations");
        }
        if (host.hostPid() || host.hostIpc()) {
            review.refuse("host-namespaces", "the container would share the machine's process or IPC namespace",
                    host.hostPid() ? "pid" : "ipc");
        }
        if (service.uses().stream().anyMatch(use -> use.kind().equals("network") && use.name().equals("host"))) {
            review.refuse("host-namespaces", "the container would share the machine's network", "networks");
        }
    }

    private static void privileges(Review review, Workload workload) {
        List<String> allowed =
                review.entries(review.config().capabilities()).stream().map(WorkloadRules::capability).toList();
        workload.capabilityAdd().stream().map(WorkloadRules::capability)
                .filter(name -> !DEFAULT_CAPABILITIES.contains(name) && !allowed.contains(name))
                .forEach(name -> review.refuseUnless(review.setting("capabilities", name), "capabilities",
                        "the container adds the capability " + name, "cap_add", name));
        Privileges given = workload.privileges();
        if (!given.seccomp().equals(Privileges.Seccomp.DEFAULT) || given.appArmor() != Privileges.AppArmor.DEFAULT
                || !given.seLinux().equals(Privileges.SeLinux.DEFAULT)
                || !given.credentialSpec().equals(Privileges.CredentialSpec.NONE)) {
            review.refuse("profiles", "the container replaces the engine's profile for seccomp, AppArmor, SELinux"
                    + " or credentials",
                    "security_opt");
        }
        if (workload.oomScoreAdj() < 0) {
            review.refuse("priorities",
                    "with a negative OOM score, other processes are killed first when memory runs out",
                    "oom_score_adj");
        }
        workload.ulimits().stream().filter(limit -> limit.name().matches("(?i)(rlimit_)?(rtprio|nice|host)"))
                .forEach(limit -> review.refuse("priorities",
                        "the ulimit " + limit.name() + " raises its priority above other processes", "ulimits",
                        limit.name()));
    }

    private static String capability(String name) {
        return name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
    }
}
