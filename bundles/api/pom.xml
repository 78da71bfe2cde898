<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>osmia-api</artifactId>
  <name>osmia-api</name>
  <description>Plugin SPI and its value types; all that a plugin sees of Osmia.</description>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <!-- Compares the API with the last release, for compatibility. This is a profile, so that modules that depend on this one
       do not inherit its file repository. -->
  <profiles>
    <profile>
      <id>baseline</id>
      <activation>
        <file><exists>${basedir}/../../cnf/baseline</exists></file>
      </activation>
      <repositories>
        <repository>
          <id>baseline</id>
          <url>file://${maven.multiModuleProjectDirectory}/cnf/baseline</url>
          <releases><updatePolicy>always</updatePolicy></releases>
          <snapshots><enabled>false</enabled></snapshots>
        </repository>
      </repositories>
      <build>
        <plugins>
          <plugin>
            <groupId>biz.aQute.bnd</groupId>
            <artifactId>bnd-baseline-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
