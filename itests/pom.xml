<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>osmia-itests</artifactId>
  <name>osmia-itests</name>
  <description>Tests that need more than one bundle: the rules of the architecture, real frameworks, real processes.</description>

  <properties>
    <!-- Tests only: there is no jar. -->
    <jar.phase>none</jar.phase>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- If true, tests fail instead of being skipped when the machine lacks a command. -->
    <osmia.requireEngines>false</osmia.requireEngines>
    <host.grpc>1.83.1</host.grpc>
    <host.netty>4.2.17.Final</host.netty>
    <host.protobuf>4.37.1</host.protobuf>
  </properties>

  <!-- Every module, so that the architecture tests see every class. -->
  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-allocator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-autoscaler</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-backups</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-ca</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-expression</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-containers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-localvolumes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-http</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-listener</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-csi</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metrics</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dashboard</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-docker-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-network</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-monitoring</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-migrations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plans</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-deployments</artifactId><scope>test</scope></dependency>
    <!-- Not used as a library: the tests run the assembled distribution. -->
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-distribution</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-embed</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-karaf</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-engines</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-docker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-podman</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-process</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-shared</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-docker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-okhttp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-ratis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugins</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-engineproxy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-restic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-secrets</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-shell</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-console</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-volumerecords</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-binpack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-vault</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-alerts</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-routes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-baseline</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-reboots</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-retire</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-git</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-images</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metric-load</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-gang</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-leastloaded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-random</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-spread</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-csivolumes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-importer</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-pluginhost</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-templates</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId><scope>test</scope></dependency>
    <!-- Downloads the libraries of the projects that MavenProject builds offline. -->
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-consumer</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <!-- Needed by tests that run the command line in their own JVM. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><scope>test</scope></dependency>
    <!-- For running Felix inside the tests, with Pax Exam. -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-native</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.cm</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The libraries of a program that embeds a node and has other versions than Osmia; see GuestIT. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>host-libraries</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <silent>true</silent>
              <outputDirectory>${project.build.directory}/host-libraries</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-core</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-protobuf-lite</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId><version>${host.grpc}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-compression</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-socks</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler-proxy</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport-native-unix-common</artifactId><version>${host.netty}</version></artifactItem>
                <artifactItem><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${host.protobuf}</version></artifactItem>
                <artifactItem><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${host.protobuf}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>4.1.124.Final</version><outputDirectory>${project.build.directory}/too-old</outputDirectory></artifactItem>
                <artifactItem><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>3.25.5</version><outputDirectory>${project.build.directory}/too-old</outputDirectory></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- This module is built last, so these are the last lines of "package" and "verify". -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>result</id>
            <phase>${release.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>echo</executable>
              <arguments>
                <argument>Built in distribution/target: osmia/bin/osmia, osmia-${project.version}.tar.gz and osmia.deb</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>totals</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/.mvn/totals</executable>
              <commandlineArgs>${maven.build.timestamp}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- No other module is left to use the second processor. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.forks}</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- For nodes in the JVM of the tests; the reason stands at OSMIA_NODE_OPTS. -->
          <argLine>${test.jvm} -Djdk.net.hosts.file=/etc/hosts</argLine>
          <forkCount>${test.forks}</forkCount>
          <!-- The same order on every machine, in which both processes have work until the end. -->
          <runOrder>reversealphabetical</runOrder>
          <!-- Without the profile full: Pax Exam, and one path with real nodes through each main part. -->
          <includes combine.children="append">
            <include>**/PluginServicesIT.java</include>
            <include>**/FirstClusterIT.java</include>
            <include>**/FailoverIT.java</include>
            <include>**/ClientIT.java</include>
            <include>**/KillIT.java</include>
            <include>**/SwapExecutorIT.java</include>
            <include>**/SwapStrategyIT.java</include>
            <include>**/ShellIT.java</include>
            <include>**/WireIT.java</include>
            <include>**/RestoreIT.java</include>
            <include>**/ManualIT.java</include>
          </includes>
          <systemPropertyVariables>
            <osmia.requireEngines>${osmia.requireEngines}</osmia.requireEngines>
            <slf4j.provider>org.slf4j.jul.JULServiceProvider</slf4j.provider>
            <slf4j.internal.verbosity>WARN</slf4j.internal.verbosity>
            <osmia.home>${project.basedir}/../distribution/target/osmia</osmia.home>
            <!-- The local Maven repository, from which MavenProject gets what is not Osmia's. -->
            <osmia.repository>${settings.localRepository}</osmia.repository>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- Test nodes ask no name server, so that an image such as nginx never leads them to a real registry. -->
            <OSMIA_NODE_OPTS>${test.node} -Djdk.net.hosts.file=/etc/hosts ${test.unload} ${test.agents}</OSMIA_NODE_OPTS>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Only for the script fuzz: the tests run its inputs without Jazzer. -->
    <profile>
      <id>fuzz</id>
      <dependencies>
        <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- Only for the script bench: nodes in the JVM of a test would find this library too. -->
    <profile>
      <id>bench</id>
      <dependencies>
        <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${tcnative.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
