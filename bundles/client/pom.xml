<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.osmia</groupId>
    <artifactId>osmia</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>osmia-client</artifactId>
  <name>osmia-client</name>
  <description>The Java client: objects by name, watches, logs, convergence and retries.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-api</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-settings</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-text</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-transport</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-model</artifactId></dependency>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-wire</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>io.osmia.client.engine:io.osmia.client.text:io.osmia.client.trial</excludePackageNames>
        </configuration>
      </plugin>
      <!-- Compares the public packages with the released ones, as bundles/api does. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>released-client</id>
            <phase>post-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="${project.basedir}/../../cnf/baseline/osmia-client.jar" overwrite="true"
                      tofile="${settings.localRepository}/io/osmia/osmia-client-released/0/osmia-client-released-0.jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-baseline-maven-plugin</artifactId>
        <configuration>
          <baseCoordinates>io.osmia:osmia-client-released:0</baseCoordinates>
          <diffpackages>
            <diffpackage>io.osmia.client</diffpackage>
            <diffpackage>io.osmia.client.connect</diffpackage>
            <diffpackage>io.osmia.client.plugin</diffpackage>
          </diffpackages>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
