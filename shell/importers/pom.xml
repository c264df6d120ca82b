<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>shell-importers</artifactId>
  <name>shell/importers</name>
  <description>Translates the configurations of Pacemaker and LifeKeeper into commands.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- the configurations that the shell's tests import -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <!-- also in a build without tests (then it is empty), because other modules resolve it -->
            <configuration>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
