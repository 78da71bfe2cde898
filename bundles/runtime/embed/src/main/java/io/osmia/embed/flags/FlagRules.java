package io.osmia.embed.flags;

import io.osmia.settings.node.NodeSetting;
import io.osmia.settings.node.NodeSettings;
import io.osmia.text.Nearest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Validates the values of flags and their combinations. Flags that cannot take effect are refused. */
public final class FlagRules {

    private FlagRules() {}

    /** @throws UsageException with the nearest flag, when there is none of this name */
    public static NodeSetting named(String name) throws UsageException {
        return NodeSetting.of(name).orElseThrow(() -> new UsageException("unknown flag " + name + Nearest.withHint(
                Nearest.question(name, NodeSetting.flags().stream().map(NodeSetting::flag).toList()),
                "'osmia node --help' lists the flags")));
    }

    public static void check(NodeSetting setting, String value) throws UsageException {
        Optional<String> fault = setting.syntax().fault(setting.flag(), value);
        if (fault.isPresent()) {
            throw new UsageException(fault.get());
        }
    }

    /** Checks each value, and their combination. */
    public static void checkAll(Map<NodeSetting, String> values) throws UsageException {
        NodeSettings flags = values::get;
        for (Map.Entry<NodeSetting, String> given : values.entrySet()) {
            check(given.getKey(), given.getValue());
            Optional<String> refusal = flags.missingBundle(given.getKey());
            if (refusal.isPresent()) {
                throw new UsageException(given.getKey().flag() + refusal.get());
            }
        }
        checkTogether(values);
    }

    private static void checkTogether(Map<NodeSetting, String> values) throws UsageException {
        boolean joins = values.containsKey(NodeSetting.JOIN_ADDR);
        if (values.containsKey(NodeSetting.JOIN_TOKEN) && !joins) {
            throw new UsageException(
                    "a join token was given and no --join-addr; name a manager's HOST:PORT, or remove the "
                            + "token (--join-token, " + NodeSetting.JOIN_TOKEN.variable()
                            + ") to initialize a cluster");
        }
        if (isOn(values, NodeSetting.FORCE_NEW_CLUSTER) && joins) {
            throw new UsageException(
                    "--force-new-cluster continues without other managers, and --join-addr joins them;"
                            + " give only one of these flags");
        }
        if (isOn(values, NodeSetting.AUTOLOCK) && joins) {
            throw new UsageException(
                    "--autolock is for the node that initializes a cluster; in an existing cluster, run 'osmia cluster"
                            + " update --autolock=true'");
        }
    }

    /** A node that has a certificate needs no token any more; it may be started with the same arguments as before. */
    public static void checkJoining(Map<NodeSetting, String> values, Path stateDir) throws UsageException {
        boolean joins = values.containsKey(NodeSetting.JOIN_ADDR);
        if (joins && !values.containsKey(NodeSetting.JOIN_TOKEN) && !CertificateFolder.of(stateDir).holdsNode()) {
            throw new UsageException("--join-addr needs --join-token (or " + NodeSetting.JOIN_TOKEN.variable()
                    + "), since " + stateDir
                    + " does not belong to a node yet; 'osmia cluster join-token worker' on a manager"
                    + " prints the command");
        }
    }

    private static boolean isOn(Map<NodeSetting, String> values, NodeSetting flag) {
        return "true".equals(values.get(flag));
    }
}
