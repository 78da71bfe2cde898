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

  <artifactId>osmia-engineproxy</artifactId>
  <name>osmia-engineproxy</name>
  <description>The proxy to a node's container engine, for docker run and for the sockets of tasks.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-agent</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-http</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-restic</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-docker</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
