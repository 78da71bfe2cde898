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

  <artifactId>osmia-plugin-archetype</artifactId>
  <name>osmia-plugin-archetype</name>
  <description>A project for plugins of a vendor: a strategy, a constraint evaluator and an executor, each with its test.</description>

  <!-- For the tests, which compile the template and run its tests. -->
  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <!-- Only the descriptor has a property of this build, the version of Osmia. -->
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>META-INF/**</include></includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>META-INF/**</exclude></excludes>
      </resource>
    </resources>
  </build>
</project>
