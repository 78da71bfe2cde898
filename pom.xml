<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.osmia</groupId>
  <artifactId>osmia</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Osmia</name>
  <description>A cluster orchestrator that speaks SwarmKit's protocol, on Java and OSGi.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- Alphabetical inside each group; the groups follow the direction of the dependencies. -->
  <modules>
    <module>bundles/lib/docker</module>
    <module>bundles/lib/grpc</module>
    <module>bundles/lib/okhttp</module>
    <module>bundles/lib/ratis</module>
    <module>bundles/lib/slf4j</module>
    <module>bundles/api</module>
    <module>bundles/base/pluginhost</module>
    <module>bundles/base/roles</module>
    <module>bundles/base/templates</module>
    <module>bundles/base/settings</module>
    <module>bundles/base/text</module>
    <module>bundles/base/os</module>
    <module>bundles/base/transport</module>
    <module>bundles/base/csi</module>
    <module>bundles/base/restic</module>
    <module>bundles/base/http</module>
    <module>bundles/base/wire</module>
    <module>bundles/base/model</module>
    <module>bundles/client</module>
    <module>bundles/stack</module>
    <module>bundles/state/ca</module>
    <module>bundles/state/raft</module>
    <module>bundles/state/store</module>
    <module>bundles/state/volumerecords</module>
    <module>bundles/state/availability</module>
    <module>bundles/manager/allocator</module>
    <module>bundles/manager/autoscaler</module>
    <module>bundles/manager/backups</module>
    <module>bundles/manager/control</module>
    <module>bundles/manager/monitoring</module>
    <module>bundles/manager/migrations</module>
    <module>bundles/manager/plans</module>
    <module>bundles/manager/deployments</module>
    <module>bundles/manager/dispatcher</module>
    <module>bundles/manager/containers</module>
    <module>bundles/manager/localvolumes</module>
    <module>bundles/manager/secrets</module>
    <module>bundles/manager/orchestrator</module>
    <module>bundles/manager/scheduler</module>
    <module>bundles/manager/csivolumes</module>
    <module>bundles/worker/agent</module>
    <module>bundles/worker/network</module>
    <module>bundles/worker/engineproxy</module>
    <module>bundles/runtime/embed</module>
    <module>bundles/runtime/karaf</module>
    <module>bundles/runtime/listener</module>
    <module>bundles/runtime/metrics</module>
    <module>bundles/runtime/node</module>
    <module>bundles/runtime/plugins</module>
    <module>bundles/fronts/console</module>
    <module>bundles/fronts/dashboard</module>
    <module>bundles/fronts/docker-api</module>
    <module>bundles/fronts/importer</module>
    <module>bundles/fronts/shell</module>
    <module>executors/docker</module>
    <module>executors/podman</module>
    <module>executors/process</module>
    <module>executors/shared</module>
    <module>bundles/addons/vault</module>
    <module>bundles/addons/alerts</module>
    <module>bundles/addons/baseline</module>
    <module>bundles/addons/routes</module>
    <module>bundles/addons/reboots</module>
    <module>bundles/addons/retire</module>
    <module>bundles/addons/git</module>
    <module>bundles/addons/images</module>
    <module>strategies/binpack</module>
    <module>strategies/engine</module>
    <module>strategies/expression</module>
    <module>strategies/load</module>
    <module>strategies/node</module>
    <module>strategies/gang</module>
    <module>strategies/leastloaded</module>
    <module>strategies/random</module>
    <module>strategies/spread</module>
    <module>bundles/sdk/archetype</module>
    <module>bundles/sdk/bom</module>
    <module>bundles/sdk/junit</module>
    <module>bundles/sdk/tck</module>
    <module>bundles/testing/engines</module>
    <module>bundles/testing/simulation</module>
    <module>distribution</module>
    <module>itests/consumer</module>
    <module>itests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time stamp inside the jars: the same sources give the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The wrapped libraries are nothing but a jar, and make it earlier: so others find them in "mvn test" too. -->
    <jar.phase>package</jar.phase>
    <!-- The phase of the steps that a running node does not need: sources, Javadoc, archive and Debian package. -->
    <release.phase>package</release.phase>
    <!-- Whether a build makes the class caches: true; false; once, for the first build only; or later, the same in the background. -->
    <osmia.train>once</osmia.train>
    <maven.build.timestamp.format>yyyyMMddHHmmss</maven.build.timestamp.format>
    <!-- The lane of integration tests, as an expression of JUnit tags. This one is CI; itests/long runs the others. -->
    <test.lane>!long &amp; !machines &amp; !kernel</test.lane>
    <!-- The profile full changes both: the tags of the unit tests to leave out, and the integration tests beside those that itests lists. -->
    <test.excluded>slow,long</test.excluded>
    <test.integration>none</test.integration>
    <!-- The share of the simulation's usual seeds; the profile full plays all. -->
    <test.seeds.percent>20</test.seeds.percent>

    <!-- OSGi -->
    <felix.framework.version>8.1.0</felix.framework.version>
    <felix.scr.version>2.3.0</felix.scr.version>
    <felix.configadmin.version>1.10.0</felix.configadmin.version>
    <!-- The parent of 1.2.0, gogo-parent 7, could not be downloaded. -->
    <felix.gogo.runtime.version>1.1.6</felix.gogo.runtime.version>
    <felix.gogo.jline.version>1.1.8</felix.gogo.jline.version>
    <osgi.component.version>1.5.1</osgi.component.version>
    <osgi.cm.version>1.6.1</osgi.cm.version>
    <osgi.promise.version>1.3.0</osgi.promise.version>
    <osgi.function.version>1.2.0</osgi.function.version>

    <!-- Wire. Guava, perfmark and the common protos have the versions that this gRPC declares. -->
    <!-- A new minor version of gRPC needs the benchmarks and the tests of calls' memory. -->
    <grpc.version>1.86.0</grpc.version>
    <netty.version>4.2.22.Final</netty.version>
    <netty.package.version>4.2.22</netty.package.version>
    <!-- Generated code refuses an older runtime, and programs that embed 1.0.0 may bring this one. -->
    <protobuf.version>4.36.2</protobuf.version>
    <common-protos.version>2.64.1</common-protos.version>
    <guava.version>33.8.0</guava.version>
    <failureaccess.version>1.0.3</failureaccess.version>
    <!-- The newest needs Commons IO, which the alerts plugin would have to embed too. -->
    <commons-net.version>3.11.1</commons-net.version>
    <!-- 2.15 refuses a whole request for half of a surrogate pair, also in a field that the Docker API ignores. -->
    <gson.version>2.14.0</gson.version>
    <perfmark.version>0.27.0</perfmark.version>

    <!-- Other libraries. The three Bouncy Castle jars always move together. -->
    <bouncycastle.version>1.87</bouncycastle.version>
    <nimbus.version>11.0</nimbus.version>
    <docker-java.version>3.7.1</docker-java.version>
    <htm.version>3.1.1</htm.version>
    <!-- JLine 4 is a new major version, with which the console has not been tested. -->
    <jline.version>3.30.16</jline.version>
    <!-- Kotlin and Okio are those that OkHttp was built with; all three are inside one bundle. -->
    <kotlin.version>2.1.21</kotlin.version>
    <jagged.version>1.0.0</jagged.version>
    <acme4j.version>5.1.0</acme4j.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <okhttp.version>5.5.1</okhttp.version>
    <okio.version>3.18.1</okio.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The later WebJars, up to 10.28.0, have CVE-2026-22028. Take 10.28.2 or newer once it has a WebJar. -->
    <preact.version>10.26.4</preact.version>
    <prometheus.version>1.10.0</prometheus.version>
    <re2j.version>1.9</re2j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <sshd.version>2.21.0</sshd.version>
    <!-- The newest of this WebJar; npm has later ones. -->
    <xterm.version>4.9.0</xterm.version>
    <!-- 3.3.1 declares the same gRPC and Netty, and its ratis-metrics-default could not be downloaded. -->
    <ratis.version>3.3.0</ratis.version>
    <!-- Newer than Ratis declares, for the security fixes of its gRPC and Netty. -->
    <ratis.thirdparty.version>1.1.2</ratis.thirdparty.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- What belongs to docker-java; inside its bundle. -->
    <jackson.version>2.23.1</jackson.version>
    <jackson.annotations.version>2.23</jackson.annotations.version>
    <commons.codec.version>1.23.0</commons.codec.version>
    <commons.compress.version>1.28.0</commons.compress.version>
    <commons.io.version>2.22.0</commons.io.version>
    <commons.lang3.version>3.22.0</commons.lang3.version>

    <!-- Tests -->
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jazzer.version>0.30.0</jazzer.version>
    <!-- From 1.10 on, jqwik has a clause that restricts its use. -->
    <jqwik.version>1.9.3</jqwik.version>
    <!-- osmia-junit and osmia-tck are released for JUnit 5, and jqwik needs its platform. -->
    <junit.version>5.14.4</junit.version>
    <!-- The version that netty declares. -->
    <tcnative.version>2.0.86.Final</tcnative.version>
    <pax.exam.version>4.14.0</pax.exam.version>

    <!-- Build -->
    <bnd.version>7.5.0</bnd.version>
    <doclint>all,-missing</doclint>
    <errorprone.version>2.54.0</errorprone.version>
    <maven.compiler.plugin.version>3.16.0</maven.compiler.plugin.version>
    <!-- The version that this compiler plugin uses. -->
    <plexus.compiler.version>2.17.0</plexus.compiler.version>
    <maven.surefire.version>3.7.0</maven.surefire.version>
    <!-- Seconds, and minutes of one test: only what hangs gets there. -->
    <surefire.timeout>1200</surefire.timeout>
    <failsafe.timeout>3600</failsafe.timeout>
    <!-- Processes for the tests of the modules that take longest. -->
    <test.forks>1</test.forks>
    <!-- The same where tests wait more than they compute. -->
    <test.forks.waiting>1</test.forks.waiting>
    <!-- Java keeps some classes in caches that it clears only when memory is short, such as a record whose equals was
         called. With this option every garbage collection clears them, so that tests can tell what is really held. -->
    <test.unload>-XX:SoftRefLRUPolicyMSPerMB=0</test.unload>
    <!-- Tests end before the optimizing compiler pays off. The two sizes spare the full collections of a growing JVM.
         Only the processes of nodes verify their classes. -->
    <test.jvm>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${test.agents}</test.jvm>
    <!-- For itests/coverage: Java agents of the tests and their nodes. -->
    <test.agents/>
    <jacoco.version>0.8.14</jacoco.version>
    <!-- The same for the processes of nodes, in which that compiler takes half of the processor time of a start. -->
    <test.node>-XX:+UnlockDiagnosticVMOptions -XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining -Xms160m -XX:MetaspaceSize=128m</test.node>
    <test.parameters>
      junit.jupiter.execution.timeout.default=10m
      junit.jupiter.execution.timeout.threaddump.enabled=true
    </test.parameters>
    <formatter.version>2.29.0</formatter.version>
    <nullaway.version>0.14.4</nullaway.version>
    <protobuf.plugin.version>5.1.14</protobuf.plugin.version>
    <!-- Error Prone: its errors, NullAway for every package that is @NullMarked, and those of its warnings that are
         bugs more often than taste. A check is either an error or off: warnings that nobody reads help nobody.
         No line breaks inside: javac gets all of it as one argument. -->
    <errorprone.base>-Xplugin:ErrorProne -XepDisableAllWarnings -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.*</errorprone.base>
    <errorprone.nulls>-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</errorprone.nulls>
    <errorprone.threads>-Xep:DoubleCheckedLocking:ERROR -Xep:LockNotBeforeTry:ERROR -Xep:NonAtomicVolatileUpdate:ERROR -Xep:SynchronizeOnNonFinalField:ERROR -Xep:ThreadPriorityCheck:ERROR -Xep:UnsynchronizedOverridesSynchronized:ERROR -Xep:WaitNotInLoop:ERROR</errorprone.threads>
    <errorprone.mistakes>-Xep:ArgumentSelectionDefectChecker:ERROR -Xep:CatchAndPrintStackTrace:ERROR -Xep:DefaultCharset:ERROR -Xep:EmptyCatch:ERROR -Xep:FallThrough:ERROR -Xep:Finally:ERROR -Xep:ImmutableEnumChecker:ERROR -Xep:IntLongMath:ERROR -Xep:JavaTimeDefaultTimeZone:ERROR -Xep:ModifyCollectionInEnhancedForLoop:ERROR -Xep:NarrowingCompoundAssignment:ERROR -Xep:ObjectToString:ERROR -Xep:OperatorPrecedence:ERROR -Xep:ShortCircuitBoolean:ERROR -Xep:StaticAssignmentInConstructor:ERROR -Xep:StreamResourceLeak:ERROR -Xep:UndefinedEquals:ERROR</errorprone.mistakes>
    <errorprone.leftovers>-Xep:ClassCanBeStatic:ERROR -Xep:MissingOverride:ERROR -Xep:RemoveUnusedImports:ERROR -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR</errorprone.leftovers>
    <errorprone.checks>${errorprone.base} ${errorprone.threads} ${errorprone.mistakes} ${errorprone.leftovers}</errorprone.checks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- the published modules, and the annotations that vendors use too -->
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-bom</artifactId><version>${project.version}</version><type>pom</type><scope>import</scope></dependency>

      <!-- the modules that are not published -->
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-distribution</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-engines</artifactId><version>${project.version}</version></dependency>

      <!-- annotations: needed by the compiler and bnd, never at run time -->
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>

      <!-- OSGi -->
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><version>${osgi.component.version}</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.cm</artifactId><version>${osgi.cm.version}</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId><version>${osgi.promise.version}</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId><version>${osgi.function.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><version>${felix.framework.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId><version>${felix.scr.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId><version>${felix.configadmin.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId><version>${felix.gogo.runtime.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.jline</artifactId><version>${felix.gogo.jline.version}</version></dependency>

      <!-- libraries that are bundles themselves -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-osgi</artifactId><version>${sshd.version}</version></dependency>

      <!-- inside strategies/expression and bundles/fronts/docker-api -->
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-x25519</artifactId><version>${jagged.version}</version></dependency>
      <!-- inside bundles/stack and bundles/base/text -->
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <!-- inside bundles/manager/orchestrator -->

      <!-- inside bundles/runtime/metrics -->
      <dependency><groupId>org.mvnpm</groupId><artifactId>htm</artifactId><version>${htm.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>xterm</artifactId><version>${xterm.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-config</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>${prometheus.version}</version></dependency>

      <!-- tests -->
      <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-native</artifactId><version>${pax.exam.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module may use without asking: annotations that vanish at run time, and the test libraries. -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.vafer</groupId>
          <artifactId>jdeb</artifactId>
          <version>1.15</version>
        </plugin>
        <plugin>
          <groupId>biz.aQute.bnd</groupId>
          <artifactId>bnd-resolver-maven-plugin</artifactId>
          <!-- The newest release of this plugin that could be fetched. -->
          <version>7.3.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <phase>${release.phase}</phase>
              <goals><goal>jar-no-fork</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- For the modules with a public API. The profile javadoc adds all others. -->
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <detectOfflineLinks>false</detectOfflineLinks>
            <notimestamp>true</notimestamp>
            <quiet>true</quiet>
            <!-- The fonts would be nine tenths of the jar. -->
            <additionalOptions>--no-fonts</additionalOptions>
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
          </configuration>
          <executions>
            <execution>
              <phase>${release.phase}</phase>
              <goals><goal>jar</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven.compiler.plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${maven.surefire.version}</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <!-- Without it, Java passes no umlauts on to programs in a terminal that has no locale. -->
              <LC_ALL>C.UTF-8</LC_ALL>
              <OSMIA_CONF_DIR>${maven.multiModuleProjectDirectory}/cnf/test-nodes</OSMIA_CONF_DIR>
            </environmentVariables>
            <properties>
              <configurationParameters>${test.parameters}</configurationParameters>
            </properties>
            <argLine>${test.unload} ${test.jvm}</argLine>
            <excludedGroups>${test.excluded}</excludedGroups>
            <!-- Many tests provoke errors, whose traces would hide a failure. They go to target/surefire-reports. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <includes>
              <include>**/*Test.java</include>
            </includes>
            <systemPropertyVariables>
              <org.slf4j.simpleLogger.defaultLogLevel>warn</org.slf4j.simpleLogger.defaultLogLevel>
              <jqwik.database>${project.build.directory}/jqwik-database</jqwik.database>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${maven.surefire.version}</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <!-- Without it, Java passes no umlauts on to programs in a terminal that has no locale. -->
              <LC_ALL>C.UTF-8</LC_ALL>
              <OSMIA_CONF_DIR>${maven.multiModuleProjectDirectory}/cnf/test-nodes</OSMIA_CONF_DIR>
            </environmentVariables>
            <properties>
              <configurationParameters>${test.parameters}</configurationParameters>
            </properties>
            <argLine>${test.jvm}</argLine>
            <groups>${test.lane}</groups>
            <includes><include>${test.integration}</include></includes>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- Apply it: mvn formatter:format. It has a parser of its own, so it does not matter which JDK runs Maven. -->
          <groupId>net.revelc.code.formatter</groupId>
          <artifactId>formatter-maven-plugin</artifactId>
          <version>${formatter.version}</version>
          <configuration>
            <configFile>${maven.multiModuleProjectDirectory}/cnf/format.xml</configFile>
            <compilerSource>25</compilerSource>
            <compilerCompliance>25</compilerCompliance>
            <compilerTargetPlatform>25</compilerTargetPlatform>
            <lineEnding>LF</lineEnding>
            <directories>
              <directory>${project.basedir}/src/main/java</directory>
              <directory>${project.basedir}/src/test/java</directory>
            </directories>
            <skipJsFormatting>true</skipJsFormatting>
            <skipHtmlFormatting>true</skipHtmlFormatting>
            <skipXmlFormatting>true</skipXmlFormatting>
            <skipJsonFormatting>true</skipJsonFormatting>
            <skipCssFormatting>true</skipCssFormatting>
          </configuration>
        </plugin>
        <plugin>
          <groupId>biz.aQute.bnd</groupId>
          <artifactId>bnd-maven-plugin</artifactId>
          <version>${bnd.version}</version>
          <!-- As an extension it takes the place of maven-jar-plugin. -->
          <extensions>true</extensions>
          <executions>
            <execution>
              <id>jar</id>
              <phase>${jar.phase}</phase>
              <goals><goal>jar</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>biz.aQute.bnd</groupId>
          <artifactId>bnd-baseline-maven-plugin</artifactId>
          <version>${bnd.version}</version>
          <executions>
            <execution>
              <goals><goal>baseline</goal></goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf.plugin.version}</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
            <sourceDirectories>
              <sourceDirectory>${project.basedir}/src/main/proto</sourceDirectory>
            </sourceDirectories>
            <plugins>
              <plugin kind="binary-maven">
                <groupId>io.grpc</groupId>
                <artifactId>protoc-gen-grpc-java</artifactId>
                <version>${grpc.version}</version>
                <!-- Without it the stubs carry javax.annotation.Generated, which no JDK has. -->
                <options>@generated=omit</options>
              </plugin>
            </plugins>
          </configuration>
          <executions>
            <execution>
              <goals><goal>generate</goal></goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
                <requireJavaVersion><version>[25,26)</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>progress</id>
            <phase>validate</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/.mvn/progress</executable>
              <commandlineArgs>${maven.build.timestamp} ${project.artifactId}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- An installed POM needs the version in place of the property, which only .mvn/maven.config sets. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Tests the feature in Karaf, which is a download of 40 MB. -->
    <profile>
      <id>karaf</id>
      <modules>
        <module>itests/karaf</module>
      </modules>
    </profile>
    <!-- Makes the files of a release in the phase verify. -->
    <profile>
      <id>release</id>
      <properties>
        <osmia.train>true</osmia.train>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <inherited>false</inherited>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputReactorProjects>false</outputReactorProjects>
              <skipAttach>true</skipAttach>
              <excludeArtifactId>osmia-bom,osmia-engines,osmia-simulation,osmia-junit,osmia-tck,osmia-plugin-archetype,osmia-karaf,osmia-itests,osmia-consumer</excludeArtifactId>
            </configuration>
            <executions>
              <execution><goals><goal>makeAggregateBom</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For a public repository. The generated messages and the internal bundles would add minutes to every build. -->
    <profile>
      <id>javadoc</id>
      <properties>
        <doclint>none</doclint>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- To spread tests over processes, Surefire loads them in Maven's own JVM, which an older Java cannot do. -->
    <profile>
      <id>two-forks</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <properties>
        <test.forks>2</test.forks>
        <test.forks.waiting>4</test.forks.waiting>
      </properties>
    </profile>
    <!-- Else each module says that it skips its tests. -->
    <profile>
      <id>no-tests</id>
      <activation>
        <property><name>skipTests</name></property>
      </activation>
      <properties>
        <!-- Failsafe does not read skipTests. -->
        <skipITs>true</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A test that is named runs, whatever its tags. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property><name>test</name></property>
      </activation>
      <properties>
        <test.excluded/>
      </properties>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation>
        <property><name>it.test</name></property>
      </activation>
      <properties>
        <test.lane/>
      </properties>
    </profile>
    <!-- The lane CI and the static checks. -->
    <profile>
      <id>full</id>
      <properties>
        <osmia.train>true</osmia.train>
        <test.excluded>long</test.excluded>
        <test.integration>**/*IT.java</test.integration>
        <test.seeds.percent>100</test.seeds.percent>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>net.revelc.code.formatter</groupId>
            <artifactId>formatter-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals><goal>validate</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-XX:TieredStopAtLevel=1</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append"><arg>${errorprone.checks} ${errorprone.nulls}</arg></compilerArgs>
                </configuration>
              </execution>
              <execution>
                <!-- Tests get no null checks: JUnit sets their fields, and they pass null on purpose. -->
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append"><arg>${errorprone.checks} -Xep:NullAway:OFF</arg></compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds only distribution/target/osmia. -->
    <profile>
      <id>quickstart</id>
      <properties>
        <release.phase>none</release.phase>
        <osmia.train>later</osmia.train>
      </properties>
      <build>
        <defaultGoal>package</defaultGoal>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution><id>default-testResources</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution><id>default-testCompile</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution><id>default-test</id><phase>none</phase></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
