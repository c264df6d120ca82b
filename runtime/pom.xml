<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>runtime</artifactId>
  <packaging>pom</packaging>
  <name>runtime</name>
  <description>A module for each process of a machine, and the libraries that they share. ARCHITECTURE.md has the map.</description>

  <modules>
    <module>base</module>
    <module>ratis-atomic-file</module>
    <module>aws-support</module>
    <module>guard</module>
    <module>kit-client</module>
    <module>kit-tools</module>
    <module>kit-host</module>
    <module>store</module>
    <module>config</module>
    <module>admin</module>
    <module>alerts</module>
    <module>alert-sender</module>
    <module>node</module>
  </modules>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>plugin-api</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <archive>
              <manifest>
                <!-- The version that "ark version" and "ark status" show. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
          <executions>
            <!-- Fixtures for the tests of other modules. Maven resolves the jar even in a build without tests. -->
            <execution>
              <id>fixtures</id>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
