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

  <artifactId>osmia-shell</artifactId>
  <name>osmia-shell</name>
  <description>The commands and their display: the osmia command line, which the console also embeds.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-stack</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-importer</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-text</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <!-- One file in it takes the version of the project. -->
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes><include>**/version</include></includes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>**/version</exclude></excludes>
      </resource>
    </resources>
  </build>
</project>
