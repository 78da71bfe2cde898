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

  <artifactId>osmia-karaf</artifactId>
  <name>osmia-karaf</name>
  <description>The feature for Apache Karaf, and the bundle that gives a node its folders there.</description>

  <dependencies>
    <dependency><groupId>io.osmia</groupId><artifactId>osmia-raft</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>features</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="features" value="${project.build.directory}/${project.build.finalName}-features.xml"/>
                <copy file="${project.basedir}/src/main/feature/features.xml" tofile="${features}" overwrite="true">
                  <filterchain><expandproperties/></filterchain>
                </copy>
                <attachartifact file="${features}" classifier="features" type="xml"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
