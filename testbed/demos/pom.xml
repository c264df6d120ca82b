<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.7.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>demos</artifactId>
  <packaging>pom</packaging>
  <name>demos</name>
  <description>Runs the end-to-end tests of the demo's clusters while the packages are built and tested.</description>

  <dependencies>
    <!-- After the tests of that module: each node of a demo has a session with a high priority, and while they start, the nodes
         of those tests get too little CPU to keep their leases. -->
    <dependency><groupId>io.genericark</groupId><artifactId>testbed</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <testClassesDirectory>${project.basedir}/../target/test-classes</testClassesDirectory>
          <workingDirectory>${project.basedir}/..</workingDirectory>
          <groups>demos</groups>
          <skipITs>${ark.serial.its.skip}</skipITs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
