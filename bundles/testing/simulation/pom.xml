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

  <artifactId>osmia-simulation</artifactId>
  <name>osmia-simulation</name>
  <description>A cluster in one thread, and what can go wrong in it. Not shipped.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-availability</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-git</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-images</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-reboots</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-allocator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-autoscaler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-node</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-pluginhost</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metric-load</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-network</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-monitoring</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-migrations</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plans</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-deployments</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-volumerecords</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-gang</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-leastloaded</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-spread</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-csivolumes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-containers</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-localvolumes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- osmia-stack contains it only from the phase package on. -->
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Thousands of runs are worth the better compiler. -->
          <argLine>-Xshare:auto -XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow ${test.agents}</argLine>
          <systemPropertyVariables>
            <osmia.seeds.percent>${test.seeds.percent}</osmia.seeds.percent>
            <!-- Hundreds of simulated nodes go DOWN. -->
            <org.slf4j.simpleLogger.log.io.osmia.dispatcher.internal.Dispatching>error</org.slf4j.simpleLogger.log.io.osmia.dispatcher.internal.Dispatching>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- They may take hours when somebody asks for more of them. -->
    <profile>
      <id>many-seeds</id>
      <activation>
        <property><name>osmia.seeds</name></property>
      </activation>
      <properties>
        <surefire.timeout>0</surefire.timeout>
        <test.parameters>junit.jupiter.execution.timeout.mode=disabled</test.parameters>
      </properties>
    </profile>
  </profiles>
</project>
