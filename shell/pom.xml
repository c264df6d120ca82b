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
  <artifactId>shell</artifactId>
  <name>shell</name>
  <description>The command line and the interactive shell.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-admin</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-kit-tools</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>shell-importers</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-alert-sender</artifactId></dependency><!-- for ark alert test -->
    <dependency><groupId>io.genericark</groupId><artifactId>vip-routing</artifactId></dependency><!-- for ark vip: docs/internals/adr/0008-the-shell-plans-vip-moves.md -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-builtins</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-kit-host</artifactId><scope>test</scope></dependency><!-- the kit commands start one -->
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-alert-sender</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>shell-importers</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount><!-- the rest of the build waits for these tests -->
        </configuration>
      </plugin>
      <!-- the cluster in one process, on which the tests of the web page run -->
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
