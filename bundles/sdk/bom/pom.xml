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
  <description>The versions of the artifacts that plugins are built with.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-checks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-embed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><version>${project.version}</version></dependency>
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
