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

  <artifactId>osmia-text</artifactId>
  <name>osmia-text</name>
  <description>Text from and for users: text files, addresses, terminals, spelling suggestions. Needs no other jar.</description>

  <properties>
    <!-- Only the jar has the class of SnakeYAML, which other modules need in "mvn test". -->
    <jar.phase>compile</jar.phase>
  </properties>

  <dependencies>
    <!-- One class is inside this bundle, see bnd.bnd. -->
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
