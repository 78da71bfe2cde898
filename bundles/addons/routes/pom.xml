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

  <artifactId>osmia-addon-routes</artifactId>
  <name>osmia-addon-routes</name>
  <description>HTTPS routes, and certificates from an ACME server.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <!-- included in the jar -->
    <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>${acme4j.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
