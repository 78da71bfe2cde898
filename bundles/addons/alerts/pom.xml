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

  <artifactId>osmia-addon-alerts</artifactId>
  <name>osmia-addon-alerts</name>
  <description>The command osmia alert, and the notifiers webhook and mail.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-client</artifactId></dependency>
    <!-- included in the jar -->
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>commons-net</groupId><artifactId>commons-net</artifactId><version>${commons-net.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-tck</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
