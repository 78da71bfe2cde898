<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- It has no parent, like the projects of users. Without the parent's managed versions, Maven reads the POM of every
       version that a library names, which the other modules never download. -->
  <groupId>io.osmia</groupId>
  <artifactId>osmia-consumer</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>osmia-consumer</name>
  <description>Downloads the dependencies of the examples and of itests/vendor, which tests build offline.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.osmia</groupId><artifactId>osmia-bom</artifactId><version>${project.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-embed</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/classpath</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- "mvn formatter:format" runs in this module too. -->
      <plugin>
        <groupId>net.revelc.code.formatter</groupId>
        <artifactId>formatter-maven-plugin</artifactId>
        <version>2.29.0</version>
        <configuration><encoding>UTF-8</encoding><skipFormatting>true</skipFormatting></configuration>
      </plugin>
    </plugins>
  </build>
</project>
