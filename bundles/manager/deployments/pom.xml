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

  <artifactId>osmia-deployments</artifactId>
  <name>osmia-deployments</name>
  <description>Deployments: makes the changes of a stack, judges them, and takes them back.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-availability</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-control</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-dispatcher</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-localvolumes</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-orchestrator</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-roles</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-scheduler</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-store</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-volumerecords</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
  </dependencies>
</project>
