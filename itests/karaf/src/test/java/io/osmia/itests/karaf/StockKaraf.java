package io.osmia.itests.karaf;

import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.ops4j.pax.exam.CoreOptions;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.karaf.options.KarafDistributionOption;
import org.ops4j.pax.exam.karaf.options.LogLevelOption.LogLevel;

/** The options for a Karaf with the changes of the manual. It is offline, listens on loopback only, and finds Osmia in the distribution. */
final class StockKaraf {

    private StockKaraf() {}

    static Option[] options() throws IOException {
        Path maven = Path.of(System.getProperty("osmia.home"), "maven").normalize();
        String urls = "etc/org.ops4j.pax.url.mvn.cfg";
        String management = "etc/org.apache.karaf.management.cfg";
        String properties = "etc/system.properties";
        String folder = Long.toString(Instant.now().getEpochSecond()); // the path of the node's socket has to be short
        Path socket = Path.of("target/k", folder, "osmia/state/osmia.sock").toAbsolutePath();
        return new Option[] {
            KarafDistributionOption.karafDistributionConfiguration()
                    .frameworkUrl(new File("target/dependency/apache-karaf.tar.gz").toURI().toString())
                    .karafVersion(System.getProperty("karaf.version"))
                    .name("Apache Karaf")
                    .directoryNameFormat(folder)
                    .unpackDirectory(new File("target/k"))
                    .useDeployFolder(false),
            KarafDistributionOption.keepRuntimeFolder(),
            KarafDistributionOption.logLevel(LogLevel.INFO),
            KarafDistributionOption.configureConsole().ignoreLocalConsole().ignoreRemoteShell(),
            editConfigurationFilePut(urls, "org.ops4j.pax.url.mvn.repositories", ""),
            editConfigurationFilePut(urls, "org.ops4j.pax.url.mvn.offline", "true"),
            editConfigurationFilePut(urls, "org.ops4j.pax.url.mvn.localRepository",
                    System.getProperty("osmia.repository")),
            editConfigurationFilePut(urls, "org.ops4j.pax.url.mvn.defaultRepositories",
                    maven.toUri() + "@id=osmia@snapshots, ${karaf.home.uri}system@id=system"),
            editConfigurationFilePut(management, "rmiRegistryPort", "0"),
            editConfigurationFilePut(management, "rmiServerPort", "0"),
            editConfigurationFilePut("etc/org.apache.felix.eventadmin.impl.EventAdmin.cfg",
                    "org.apache.felix.eventadmin.AddSubject", "false"),
            KarafDistributionOption.features(
                    "mvn:io.osmia/osmia-karaf/" + System.getProperty("osmia.version") + "/xml/features", "osmia"),
            CoreOptions.systemPackage("com.sun.net.httpserver"),
            executor("process", true),
            executor("docker", false),
            executor("podman", false),
            inBothJvms("test.command", maven.resolveSibling("bin/osmia")),
            inBothJvms("test.socket", socket),
            editConfigurationFilePut(properties, "osmia.listen.remote", "127.0.0.1:0"),
            editConfigurationFilePut(properties, "osmia.stop.tasks", "true"),
            CoreOptions.systemTimeout(600_000),
            // Pax Exam does not use bin/karaf, which passes these.
            CoreOptions.vmOptions(
                    "-XX:TieredStopAtLevel=1",
                    "--add-reads=java.xml=java.logging",
                    "--add-exports=java.base/org.apache.karaf.specs.locator=java.xml,ALL-UNNAMED",
                    patch("java.base", "locator"),
                    patch("java.xml", "java.xml"),
                    "--add-opens=java.base/java.security=ALL-UNNAMED",
                    "--add-opens=java.base/java.net=ALL-UNNAMED",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/java.util=ALL-UNNAMED",
                    "--add-opens=java.naming/javax.naming.spi=ALL-UNNAMED",
                    "--add-opens=java.rmi/sun.rmi.transport.tcp=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.file=ALL-UNNAMED",
                    "--add-exports=java.base/sun.net.www.protocol.jar=ALL-UNNAMED",
                    "--add-exports=jdk.naming.rmi/com.sun.jndi.url.rmi=ALL-UNNAMED",
                    "--add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED",
                    "-classpath",
                    "lib/jdk9plus/*:lib/boot/*")};
    }

    private static Option inBothJvms(String property, Path value) {
        System.setProperty(property, value.toString());
        return editConfigurationFilePut("etc/system.properties", property, value.toString());
    }

    private static Option executor(String name, boolean enabled) throws IOException {
        Path file = Files.writeString(Path.of("target", "io.osmia.executor." + name + ".cfg"), "enabled = " + enabled);
        return KarafDistributionOption.replaceConfigurationFile("osmia/conf/" + file.getFileName(), file.toFile());
    }

    private static String patch(String module, String jar) {
        return "--patch-module=" + module + "=lib/endorsed/org.apache.karaf.specs." + jar + "-"
                + System.getProperty("karaf.version") + ".jar";
    }
}
