<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>osmia-embed</artifactId>
  <name>osmia-embed</name>
  <description>Runs nodes inside a Java program; the launcher of the distribution is one such program.</description>

  <!-- A node runs the bundles that it finds on the class path, so this list defines the parts of an embedded node.
       A program may exclude those of OptionalBundle, so nothing that the others need may come through them alone. -->
  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-allocator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-autoscaler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-backups</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-ca</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-containers</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-localvolumes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dashboard</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-docker-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-http</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-listener</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metrics</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-network</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-node</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-monitoring</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-migrations</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plans</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-deployments</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugins</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-engineproxy</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-raft</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-text</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-os</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-availability</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-csivolumes</artifactId></dependency>

    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-engine</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-expression</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-node</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-process</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-vault</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-alerts</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-baseline</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-reboots</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-retire</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-git</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-images</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metric-load</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-binpack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-gang</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-leastloaded</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-random</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-spread</artifactId></dependency>

    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>io.osmia.embed.*</excludePackageNames>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
