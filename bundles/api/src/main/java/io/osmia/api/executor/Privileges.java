package io.osmia.api.executor;

/**
 * Security settings of a workload, except for capabilities.
 *
 * @param credentialSpec Windows credential spec
 * @param seLinux SELinux label
 * @param seccomp filter of system calls
 * @param appArmor AppArmor profile
 * @param noNewPrivileges whether the processes are prevented from gaining privileges, e.g. by setuid programs
 * @param host devices, namespaces and privileges of the machine
 */
public record Privileges(
        CredentialSpec credentialSpec, SeLinux seLinux, Seccomp seccomp, AppArmor appArmor, boolean noNewPrivileges,
        HostAccess host) {

    /** The engine's defaults. */
    public static final Privileges DEFAULT =
            new Privileges(CredentialSpec.NONE, SeLinux.DEFAULT, Seccomp.DEFAULT, AppArmor.DEFAULT, false);

    /** Settings without access to the machine. */
    public Privileges(
            CredentialSpec credentialSpec, SeLinux seLinux, Seccomp seccomp, AppArmor appArmor,
            boolean noNewPrivileges) {
        this(credentialSpec, seLinux, seccomp, appArmor, noNewPrivileges, HostAccess.NONE);
    }

    /**
     * Location of a credential spec; at most one of the fields is set.
     *
     * @param file file name in the engine's folder
     * @param registry name in the Windows registry
     * @param config id of a config
     */
    public record CredentialSpec(String file, String registry, String config) {

        /** No credential spec. */
        public static final CredentialSpec NONE = new CredentialSpec("", "", "");
    }

    /**
     * An SELinux label; an empty part means the engine's default.
     *
     * @param disable whether labels are disabled for the workload
     * @param user user part
     * @param role role part
     * @param type type part
     * @param level level part
     */
    public record SeLinux(boolean disable, String user, String role, String type, String level) {

        /** The engine's default. */
        public static final SeLinux DEFAULT = new SeLinux(false, "", "", "", "");
    }

    /**
     * A filter of system calls.
     *
     * @param mode kind of filter
     * @param profile the profile as JSON for a custom filter; empty otherwise
     */
    public record Seccomp(Mode mode, String profile) {

        /** The engine's default profile. */
        public static final Seccomp DEFAULT = new Seccomp(Mode.DEFAULT, "");

        /** Kinds of filters. */
        public enum Mode {
            DEFAULT,
            UNCONFINED,
            CUSTOM
        }
    }

    /** Kinds of AppArmor profiles. */
    public enum AppArmor {
        DEFAULT,
        DISABLED
    }
}
