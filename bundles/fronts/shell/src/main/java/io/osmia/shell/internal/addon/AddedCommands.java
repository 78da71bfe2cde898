package io.osmia.shell.internal.addon;

import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.Syntax;
import io.osmia.client.text.SyntaxMessages;
import io.osmia.shell.internal.command.Entry;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.CommandSyntax;
import io.osmia.wire.osmia.CommandsGrpc;
import io.osmia.wire.osmia.ListCommandsRequest;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the commands of plugins. */
public final class AddedCommands {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(15);
    private static final Pattern COMPONENT_CLASS = Pattern.compile("<implementation class=\"([^\"]+)\"");

    private AddedCommands() {}

    /** Those of the manager. A SwarmKit manager or a worker has none. */
    public static List<Entry> of(Channel manager) {
        return ExpectedStatus.emptyOn(() -> CommandsGrpc.newBlockingStub(manager).withDeadlineAfter(TIME_LIMIT)
                .listCommands(ListCommandsRequest.getDefaultInstance()).getCommandsList().stream()
                .map(syntax -> entry(syntax, syntax.getName()))
                .toList(), Status.Code.UNIMPLEMENTED)
                .orElse(List.of());
    }

    /** Those of the add-ons in an installation, for help and pages without a manager. */
    public static List<Entry> shippedIn(Path home) {
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(home.resolve("plugins"), "osmia-addon-*.jar")) {
            for (Path jar : jars) {
                entries.addAll(in(jar));
            }
        } catch (NoSuchFileException withoutPlugins) {
            return List.of();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the add-ons in " + home + " cannot be read: " + e, e);
        }
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }

    /** No framework runs here, so a command's constructor gets null for each reference. */
    private static List<Entry> in(Path jar) throws IOException, ReflectiveOperationException {
        List<Entry> entries = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile());
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {jar.toUri().toURL()}, Command.class.getClassLoader())) {
            for (ZipEntry file : zip.stream().filter(one -> one.getName().matches("OSGI-INF/[^/]+xml")).toList()) {
                String component = new String(zip.getInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
                Matcher type = COMPONENT_CLASS.matcher(component);
                if (component.contains("<provide interface=\"" + Command.class.getName() + '"') && type.find()) {
                    Constructor<?> constructor = loader.loadClass(type.group(1)).getConstructors()[0];
                    Syntax syntax =
                            ((Command) constructor.newInstance(new Object[constructor.getParameterCount()])).syntax();
                    entries.add(entry(SyntaxMessages.of(syntax), syntax.name()));
                }
            }
        }
        return entries;
    }

    private static Entry entry(CommandSyntax syntax, String fullName) {
        String description = AddedCommand.literal(syntax.getDescription());
        return syntax.getSubcommandsCount() == 0
                ? Entry.described(syntax.getName(), description,
                        session -> new AddedCommand(session, syntax, fullName).spec())
                        .calling("Commands/RunCommand")
                : Entry.group(syntax.getName(), description, syntax.getSubcommandsList().stream()
                        .map(child -> entry(child, fullName + " " + child.getName())).toList());
    }
}
