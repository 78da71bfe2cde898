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

  <artifactId>osmia-wire</artifactId>
  <name>osmia-wire</name>
  <description>Messages and gRPC stubs of docker.swarmkit.v1 and osmia.v1.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-lib-grpc</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- All other modules wait for the generated sources, for which Eclipse's compiler needs a third of javac's time. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <dependencies>
          <dependency><groupId>org.codehaus.plexus</groupId><artifactId>plexus-compiler-eclipse</artifactId><version>${plexus.compiler.version}</version></dependency>
        </dependencies>
        <executions>
          <execution>
            <id>generated</id>
            <phase>process-sources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <compilerId>eclipse</compilerId>
              <compileSourceRoots><root>${project.build.directory}/generated-sources/protobuf</root></compileSourceRoots>
              <proc>none</proc>
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots><root>${project.basedir}/src/main/java</root></compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
