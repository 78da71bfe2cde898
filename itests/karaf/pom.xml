<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- A separate module, because Pax Exam takes only one kind of container on a class path. -->
  <artifactId>osmia-itests-karaf</artifactId>
  <name>osmia-itests-karaf</name>
  <description>Tests the feature of the assembled distribution in Karaf.</description>

  <properties>
    <karaf.version>4.4.10</karaf.version>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <jar.phase>none</jar.phase>
  </properties>

  <dependencies>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-karaf</artifactId><version>${pax.exam.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-junit4</artifactId><version>${pax.exam.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>jakarta.inject</groupId><artifactId>jakarta.inject-api</artifactId><version>1.0.5</version><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.cm</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Fills the local repository with Karaf and the bundles of Pax Exam's feature, because the test's Karaf is offline. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>org.apache.karaf</groupId><artifactId>apache-karaf</artifactId><version>${karaf.version}</version><type>tar.gz</type></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-features</artifactId><version>${pax.exam.version}</version><type>xml</type></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-exec</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-lang</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-monitors</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-net</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-store</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-io</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-spi</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.base</groupId><artifactId>ops4j-base-util-property</artifactId><version>1.5.1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.swissbox</groupId><artifactId>pax-swissbox-core</artifactId><version>1.9.0</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.swissbox</groupId><artifactId>pax-swissbox-extender</artifactId><version>1.9.0</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.swissbox</groupId><artifactId>pax-swissbox-lifecycle</artifactId><version>1.9.0</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.swissbox</groupId><artifactId>pax-swissbox-tracker</artifactId><version>1.9.0</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.swissbox</groupId><artifactId>pax-swissbox-framework</artifactId><version>1.9.0</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam</artifactId><version>${pax.exam.version}</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-extender-service</artifactId><version>${pax.exam.version}</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-rbc</artifactId><version>${pax.exam.version}</version></artifactItem>
                <artifactItem><groupId>jakarta.inject</groupId><artifactId>jakarta.inject-api</artifactId><version>1.0.5</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-inject</artifactId><version>${pax.exam.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.servicemix.bundles</groupId><artifactId>org.apache.servicemix.bundles.hamcrest</artifactId><version>1.3_1</version></artifactItem>
                <artifactItem><groupId>org.apache.servicemix.bundles</groupId><artifactId>org.apache.servicemix.bundles.junit</artifactId><version>4.13.2_1</version></artifactItem>
                <artifactItem><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-invoker-junit</artifactId><version>${pax.exam.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <karaf.version>${karaf.version}</karaf.version>
            <osmia.version>${project.version}</osmia.version>
            <osmia.home>${project.basedir}/../../distribution/target/osmia</osmia.home>
            <osmia.repository>${settings.localRepository}</osmia.repository>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
