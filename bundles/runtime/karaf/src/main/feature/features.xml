<?xml version="1.0" encoding="UTF-8"?>
<!-- The bundles of the distribution, except its console and its logging, for which Karaf has its own. VendorsRepositoryIT compares the lists. -->
<features name="osmia-${project.version}" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
  <feature name="osmia" version="${project.version}" description="A node of an Osmia cluster">
    <!-- Declarative Services, unless this Karaf has them already. -->
    <bundle dependency="true" start-level="30">mvn:org.apache.felix/org.apache.felix.scr/${felix.scr.version}</bundle>
    <bundle dependency="true" start-level="30">mvn:org.osgi/org.osgi.service.component/${osgi.component.version}</bundle>
    <bundle dependency="true" start-level="30">mvn:org.osgi/org.osgi.util.function/${osgi.function.version}</bundle>
    <bundle dependency="true" start-level="30">mvn:org.osgi/org.osgi.util.promise/${osgi.promise.version}</bundle>

    <!-- The node's own installer loads the plugins, so that they can be replaced while tasks run. -->
    <configfile finalname="osmia/plugins/osmia-constraint-engine.jar" override="true">mvn:io.osmia/osmia-constraint-engine/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-constraint-expression.jar" override="true">mvn:io.osmia/osmia-constraint-expression/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-constraint-node.jar" override="true">mvn:io.osmia/osmia-constraint-node/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-executor-docker.jar" override="true">mvn:io.osmia/osmia-executor-docker/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-executor-podman.jar" override="true">mvn:io.osmia/osmia-executor-podman/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-executor-process.jar" override="true">mvn:io.osmia/osmia-executor-process/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-vault.jar" override="true">mvn:io.osmia/osmia-addon-vault/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-alerts.jar" override="true">mvn:io.osmia/osmia-addon-alerts/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-routes.jar" override="true">mvn:io.osmia/osmia-addon-routes/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-baseline.jar" override="true">mvn:io.osmia/osmia-addon-baseline/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-reboots.jar" override="true">mvn:io.osmia/osmia-addon-reboots/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-retire.jar" override="true">mvn:io.osmia/osmia-addon-retire/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-git.jar" override="true">mvn:io.osmia/osmia-addon-git/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-addon-images.jar" override="true">mvn:io.osmia/osmia-addon-images/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-metric-load.jar" override="true">mvn:io.osmia/osmia-metric-load/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-strategy-binpack.jar" override="true">mvn:io.osmia/osmia-strategy-binpack/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-strategy-gang.jar" override="true">mvn:io.osmia/osmia-strategy-gang/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-strategy-leastloaded.jar" override="true">mvn:io.osmia/osmia-strategy-leastloaded/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-strategy-random.jar" override="true">mvn:io.osmia/osmia-strategy-random/${project.version}</configfile>
    <configfile finalname="osmia/plugins/osmia-strategy-spread.jar" override="true">mvn:io.osmia/osmia-strategy-spread/${project.version}</configfile>

    <bundle start-level="78">mvn:dnsjava/dnsjava/${dnsjava.version}</bundle>
    <bundle start-level="78">mvn:info.picocli/picocli/${picocli.version}</bundle>
    <bundle start-level="78">mvn:org.bouncycastle/bcpkix-jdk18on/${bouncycastle.version}</bundle>
    <bundle start-level="78">mvn:org.bouncycastle/bcprov-jdk18on/${bouncycastle.version}</bundle>
    <bundle start-level="78">mvn:org.bouncycastle/bcutil-jdk18on/${bouncycastle.version}</bundle>
    <bundle start-level="78">mvn:com.nimbusds/nimbus-jose-jwt/${nimbus.version}</bundle>

    <bundle start-level="78">mvn:io.osmia/osmia-agent/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-allocator/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-api/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-autoscaler/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-backups/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-ca/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-client/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-containers/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-localvolumes/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-pluginhost/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-control/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-csi/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-dashboard/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-dispatcher/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-docker-api/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-http/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-importer/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-lib-docker/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-lib-grpc/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-lib-okhttp/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-lib-ratis/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-listener/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-metrics/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-model/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-network/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-orchestrator/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-monitoring/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-migrations/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-plans/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-deployments/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-plugins/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-engineproxy/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-raft/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-restic/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-roles/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-settings/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-scheduler/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-secrets/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-shell/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-stack/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-store/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-volumerecords/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-availability/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-templates/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-text/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-os/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-transport/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-csivolumes/${project.version}</bundle>
    <bundle start-level="78">mvn:io.osmia/osmia-wire/${project.version}</bundle>

    <!-- The order matters: the state directory is locked before the node starts, and the node stops before its parts. -->
    <bundle start-level="79">mvn:io.osmia/osmia-karaf/${project.version}</bundle>
    <bundle start-level="80">mvn:io.osmia/osmia-node/${project.version}</bundle>
  </feature>
</features>
