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

  <artifactId>osmia-api</artifactId>
  <name>osmia-api</name>
  <description>Plugin SPI and its value types; all that a plugin sees of Osmia.</description>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <!-- Compares the API with the released one: see cnf/baseline. The plugin only takes its base from a repository, and the
           local one also works offline and behind a mirror. install-file would halt all other modules of a parallel build. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>released-api</id>
            <phase>post-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="${project.basedir}/../../cnf/baseline/osmia-api.jar" overwrite="true"
                      tofile="${settings.localRepository}/io/osmia/osmia-api-released/0/osmia-api-released-0.jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-baseline-maven-plugin</artifactId>
        <configuration>
          <baseCoordinates>io.osmia:osmia-api-released:0</baseCoordinates>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
