<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>osmia-distribution</artifactId>
  <name>osmia-distribution</name>
  <description>The runtime: launcher, bundles, plugins and configuration; manager and worker are the same.</description>

  <properties>
    <maven.build.timestamp.format>yyyyMMddHHmmss</maven.build.timestamp.format>
    <osmia.home>${project.build.directory}/osmia</osmia.home>
    <osmia.plugins>osmia-addon-retire,osmia-addon-baseline,osmia-addon-alerts,osmia-addon-vault,osmia-constraint-engine,osmia-constraint-expression,osmia-constraint-node,osmia-executor-docker,osmia-executor-podman,osmia-executor-process,osmia-metric-load,osmia-strategy-binpack,osmia-strategy-random,osmia-strategy-spread,osmia-addon-routes</osmia.plugins>
    <osmia.stage>${project.build.directory}/stage</osmia.stage>
    <!-- Set to true to build without the class cache, which speeds up starts. -->
    <osmia.skipAot>false</osmia.skipAot>
  </properties>

  <dependencies>
    <!-- class path of the launcher -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId></dependency>

    <!-- system/ -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-osgi</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-docker</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-okhttp</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-ratis</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-slf4j</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-allocator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-autoscaler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-backups</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-ca</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-checks</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-containers</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-localdata</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-http</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-importer</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-containment</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-listener</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-csi</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metrics</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dashboard</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-docker-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-embed</artifactId>
      <!-- osmia-lib-slf4j contains it. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-network</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-node</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-overview</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plans</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugins</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-proxy</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-raft</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-secrets</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-shell</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-console</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-volumes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-templates</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-text</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>

    <!-- plugins/ -->
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-engine</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-expression</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-constraint-node</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-docker</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-podman</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-executor-process</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-binpack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-vault</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-alerts</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-routes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-baseline</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-addon-retire</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-metric-load</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-random</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-strategy-spread</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>test</scope></dependency>
    <!-- maven/: no library of the runtime, but they have to be built before the distribution is assembled -->
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-karaf</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-plugin-archetype</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>osmia-launcher</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>stage-launcher</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${osmia.stage}/lib</outputDirectory>
              <includeArtifactIds>org.apache.felix.framework</includeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>stage-system</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${osmia.stage}/system</outputDirectory>
              <includeGroupIds>io.osmia,org.apache.felix,org.osgi,org.bouncycastle,org.jline,info.picocli,org.apache.sshd,dnsjava,com.nimbusds</includeGroupIds>
              <excludeArtifactIds>org.apache.felix.framework,${osmia.plugins},osgi.annotation,org.osgi.service.component.annotations,org.osgi.service.metatype.annotations</excludeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>stage-plugins</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${osmia.stage}/plugins</outputDirectory>
              <includeArtifactIds>${osmia.plugins}</includeArtifactIds>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <stripVersion>true</stripVersion>
          <includeScope>runtime</includeScope>
          <excludeTransitive>true</excludeTransitive>
          <overWriteSnapshots>true</overWriteSnapshots>
          <overWriteReleases>true</overWriteReleases>
          <silent>true</silent>
        </configuration>
      </plugin>
      <plugin>
        <!-- Breaks the build when a bundle of the distribution cannot resolve. -->
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-resolver-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>resolve</goal></goals>
            <configuration>
              <bndruns><bndrun>osmia.bndrun</bndrun></bndruns>
              <includeDependencyManagement>false</includeDependencyManagement>
              <scopes><scope>compile</scope><scope>runtime</scope></scopes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Deletes jars that are no longer dependencies. -->
            <id>empty-stage</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${osmia.stage}" quiet="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>assemble</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <exec executable="sh" failonerror="true">
                  <arg value="${project.basedir}/src/main/sh/assemble"/>
                  <arg value="${project.basedir}"/>
                  <arg value="${project.build.directory}"/>
                  <arg value="${project.version}"/>
                  <arg value="${osmia.skipAot}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The class caches stay out: they fit only the Java that made them. The package trains its own. -->
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/osmia.deb</deb>
              <controlDir>${project.basedir}/src/main/deb</controlDir>
              <attach>false</attach>
              <verbose>false</verbose>
              <!-- Without a time the next build of a snapshot would have the same version, and apt would not install it. -->
              <snapshotExpand>true</snapshotExpand>
              <snapshotTemplate>SNAPSHOT.${maven.build.timestamp}</snapshotTemplate>
              <dataSet>
                <data>
                  <type>directory</type><src>${osmia.home}</src>
                  <includes>lib/*.jar,system/**,plugins/**,VERSION</includes>
                  <mapper><type>perm</type><prefix>/usr/lib/osmia</prefix></mapper>
                </data>
                <data>
                  <type>archive</type><src>${project.build.directory}/maven.tar</src>
                  <mapper><type>perm</type><prefix>/usr/lib/osmia</prefix><user>root</user><group>root</group><uid>0</uid><gid>0</gid></mapper>
                </data>
                <data>
                  <type>file</type><src>${osmia.home}/bin/osmia</src>
                  <mapper><type>perm</type><prefix>/usr/lib/osmia/bin</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type><src>${osmia.home}/lib/train</src>
                  <mapper><type>perm</type><prefix>/usr/lib/osmia/lib</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>directory</type><src>${osmia.home}/conf</src><conffile>true</conffile>
                  <mapper><type>perm</type><prefix>/etc/osmia</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.build.directory}/osmia.service</src>
                  <mapper><type>perm</type><prefix>/usr/lib/systemd/system</prefix></mapper>
                </data>
                <data>
                  <type>directory</type><src>${osmia.home}/share</src>
                  <mapper><type>perm</type><prefix>/usr/share</prefix></mapper>
                </data>
                <data>
                  <type>directory</type><src>${osmia.home}</src><includes>README.md,LICENSE,NOTICE,licenses/**,doc/**,examples/**,proto/**</includes>
                  <mapper><type>perm</type><prefix>/usr/share/doc/osmia</prefix></mapper>
                </data>
                <data><type>link</type><linkName>/usr/bin/osmia</linkName><linkTarget>/usr/lib/osmia/bin/osmia</linkTarget><symlink>true</symlink></data>
                <data><type>link</type><linkName>/usr/lib/osmia/conf</linkName><linkTarget>/etc/osmia</linkTarget><symlink>true</symlink></data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
