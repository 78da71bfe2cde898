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

  <artifactId>osmia-importer</artifactId>
  <name>osmia-importer</name>
  <description>Reads the state directory of a swarm manager, and creates its objects in a cluster.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
  </dependencies>
</project>
