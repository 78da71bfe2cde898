package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.DEVICES;
import static io.osmia.settings.ServiceSettings.IPC;
import static io.osmia.settings.ServiceSettings.PID;
import static io.osmia.settings.ServiceSettings.PRIVILEGED;
import static io.osmia.settings.ServiceSettings.SHM_SIZE;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.NamedGenericResource;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The devices, namespaces and privileges of its machine that a container asks for (rule 4.2.5). They are labels of the
 * container and not of the service, so that a change replaces the tasks.
 *
 * @param devices {@code /dev/PATH[:TARGET][:rwm]}, a CDI name, or {@code resource:KIND} for the reserved names of that kind
 * @param shmBytes size of {@code /dev/shm}; 0 for the engine's default
 */
public record HostAccessLabels(List<String> devices, boolean privileged, long shmBytes, boolean hostPid,
        boolean hostIpc) {

    /** Prefix of a device entry that stands for generic resources. */
    public static final String RESOURCE = "resource:";

    /** The permission that an executor grants by itself if its engine knows CDI names. */
    public static final String CDI = "cdi";

    /** The permission that an executor grants by itself if it can set the size of {@code /dev/shm}. */
    private static final String MODERATE_SHM = "moderate-shm";

    private static final String ANY_SHM = "shm-size";
    private static final long MODERATE_SHM_BYTES = 1 << 30;

    /** Prefix of the permissions among the fields that an executor honours. */
    private static final String HONOURED = "host_access:";

    private static final String PATH = "(?:/(?!\\.\\.?(?:[/:]|$))[^/:,\\s]+)+";
    private static final Pattern DEVICE = Pattern.compile("/dev" + PATH + "(?::" + PATH + ")?(?::[rwm]{1,3})?");
    private static final Pattern CDI_NAME = Pattern.compile("[a-zA-Z][\\w.-]*/[a-zA-Z][\\w.-]*=[\\w.:-]+");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})|(\\d{1,9})([kmg])b?");
    private static final int LONGEST_ENTRY = 512;

    public HostAccessLabels {
        devices = List.copyOf(devices);
    }

    /** Whether the container has one of the labels. */
    public static boolean isUsed(TaskSpec task) {
        return task.getContainer().getLabelsCount() > 0 && Stream.of(DEVICES, PRIVILEGED, SHM_SIZE, PID, IPC)
                .anyMatch(setting -> task.getContainer().containsLabels(setting.key()));
    }

    /** @throws IllegalArgumentException with a message for the user */
    public static HostAccessLabels of(TaskSpec task) {
        Map<String, String> labels = task.getContainer().getLabelsMap();
        ServiceSpec spec = ServiceSpec.newBuilder().setTask(task).build();
        DEVICES.problem(spec).or(() -> SHM_SIZE.problem(spec)).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return new HostAccessLabels(DEVICES.parse(labels), PRIVILEGED.parse(labels), SHM_SIZE.parse(labels),
                PID.parse(labels).equals("host"), IPC.parse(labels).equals("host"));
    }

    /** The parts of a list with commas. */
    public static List<String> entries(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(entry -> !entry.isEmpty()).toList();
    }

    static List<String> parseDevices(String list) {
        for (String entry : entries(list)) {
            if (!entry.startsWith(RESOURCE)
                    && (entry.length() > LONGEST_ENTRY || !(DEVICE.matcher(entry).matches() || isCdiName(entry)))) {
                throw new IllegalArgumentException("'" + entry + "' is not a device below /dev; write it like /dev/dri,"
                        + " /dev/ttyUSB0:/dev/modem:rw, vendor.example/class=name (CDI) or resource:gpu");
            }
        }
        return entries(list);
    }

    static Optional<String> unreserved(List<String> devices, ServiceSpec spec) {
        List<String> reserved = spec.getTask().getResources().getReservations().getGenericList().stream()
                .map(resource -> RESOURCE + resource.getDiscreteResourceSpec().getKind()).toList();
        return devices.stream().filter(entry -> entry.startsWith(RESOURCE) && !reserved.contains(entry)).findFirst()
                .map(entry -> entry + " needs a reservation of the generic resource "
                        + entry.substring(RESOURCE.length()));
    }

    public static boolean isCdiName(String name) {
        return CDI_NAME.matcher(name).matches();
    }

    static long size(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("invalid size; write it like 512m or 2g");
        }
        return size.group(1) != null
                ? Long.parseLong(size.group(1))
                : Long.parseLong(size.group(2)) << (10 * ("kmg".indexOf(size.group(3)) + 1));
    }

    /** The permissions among the fields that an executor honours. */
    public static List<String> permissions(Set<String> honours) {
        return honours.stream()
                .filter(field -> field.startsWith(HONOURED))
                .map(field -> field.substring(HONOURED.length()))
                .sorted()
                .toList();
    }

    /** The engine label with the permissions of an executor. */
    public static String nodeLabel(String executorKind) {
        return "osmia.executor." + executorKind + ".host-access";
    }

    /** The devices, with the names among these generic resources in place of each {@code resource:KIND}. */
    public List<String> devices(List<GenericResource> resources) {
        return devices.stream()
                .flatMap(entry -> entry.startsWith(RESOURCE) ? names(entry, resources).stream() : Stream.of(entry))
                .toList();
    }

    private static List<String> names(String entry, List<GenericResource> resources) {
        return resources.stream()
                .map(GenericResource::getNamedResourceSpec)
                .filter(named -> entry.equals(RESOURCE + named.getKind()))
                .map(NamedGenericResource::getValue)
                .toList();
    }

    /**
     * Why a node does not grant this access, if so.
     *
     * @param permissions those of the executor; one that ends in a star stands for all that begin like it
     * @param resources the generic resources of the node, or those assigned to the task
     */
    public Optional<String> refusal(List<String> permissions, List<GenericResource> resources) {
        Optional<String> missing = refusalOf(needed(), permissions);
        if (missing.isPresent()) {
            return missing;
        }
        if (!permissions.contains(CDI) && devices(resources).stream().anyMatch(HostAccessLabels::isCdiName)) {
            return Optional.of("no support for CDI devices");
        }
        return devices.stream()
                .filter(entry -> entry.startsWith(RESOURCE) && names(entry, resources).isEmpty())
                .findFirst()
                .map(entry -> "no device names for " + entry);
    }

    /** Why a node with these permissions does not grant the needed ones, if so. */
    public static Optional<String> refusalOf(List<String> needed, List<String> permissions) {
        List<String> missing =
                needed.stream().filter(need -> permissions.stream().noneMatch(given -> covers(given, need))).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("host access not allowed (" + String.join(", ", missing).replace(MODERATE_SHM, ANY_SHM)
                        + ") by the executor's setting 'allow'");
    }

    /** The permissions that this access needs. */
    public List<String> needed() {
        Stream<String> switches = Stream.of(
                privileged ? "privileged" : "",
                shmBytes > MODERATE_SHM_BYTES ? ANY_SHM : shmBytes > 0 ? MODERATE_SHM : "", hostPid ? "pid" : "",
                hostIpc ? "ipc" : "");
        return Stream.concat(
                devices.stream().map(entry -> entry.startsWith("/") ? entry.split(":", 2)[0] : entry),
                switches.filter(name -> !name.isEmpty())).toList();
    }

    private static boolean covers(String permission, String need) {
        return permission.endsWith("*")
                ? need.startsWith(permission.substring(0, permission.length() - 1))
                : need.equals(permission) || (need.equals(MODERATE_SHM) && permission.equals(ANY_SHM));
    }
}
