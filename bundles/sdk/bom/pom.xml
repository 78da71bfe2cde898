<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- It has no parent: a vendor's project would import the versions of all libraries of the core with it. -->
  <groupId>io.osmia</groupId>
  <artifactId>osmia-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>osmia-bom</name>
  <description>The versions of Osmia's artifacts, and of the annotations that plugins are built with.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-allocator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-autoscaler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-ca</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-checks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-expression</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-containment</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-dashboard</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-docker-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-drivers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-embed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-docker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-podman</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-process</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-shared</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-importer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-karaf</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-crypto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-docker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-okhttp</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-ratis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-slf4j</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-listener</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-metric-load</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-network</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugin-archetype</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugins</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-binpack</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-random</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-spread</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-templates</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-text</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-volumes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><version>8.1.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><version>8.0.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><version>1.4.1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <!-- "mvn formatter:format" looks for the plugin in this module first. -->
        <plugin>
          <groupId>net.revelc.code.formatter</groupId>
          <artifactId>formatter-maven-plugin</artifactId>
          <version>2.29.0</version>
          <configuration><encoding>UTF-8</encoding><skipFormatting>true</skipFormatting></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
