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
  <artifactId>tally</artifactId>
  <name>tally</name>
  <description>The last line of the build, which counts the tests and simulation seeds; and the tests of .ci/parts.</description>

  <properties>
    <ark.tally.phase>verify</ark.tally.phase>
  </properties>

  <!-- The modules that end last: those that no other waits for. -->
  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>testbed</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>demos</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>simulation</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>lint</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tally</id>
            <phase>${ark.tally.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${ark.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/src/test/java/io/genericark/tally/Tally.java</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>level2</id>
      <dependencies>
        <dependency><groupId>io.genericark</groupId><artifactId>packages</artifactId><version>${project.version}</version><type>pom</type></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>level3</id>
      <dependencies>
        <dependency><groupId>io.genericark</groupId><artifactId>interleavings</artifactId><version>${project.version}</version><type>pom</type></dependency>
        <dependency><groupId>io.genericark</groupId><artifactId>packages</artifactId><version>${project.version}</version><type>pom</type></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>full</id>
      <dependencies>
        <dependency><groupId>io.genericark</groupId><artifactId>interleavings</artifactId><version>${project.version}</version><type>pom</type></dependency>
        <dependency><groupId>io.genericark</groupId><artifactId>packages</artifactId><version>${project.version}</version><type>pom</type></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>soak</id>
      <properties>
        <ark.tally.phase>test</ark.tally.phase>
      </properties>
    </profile>
  </profiles>
</project>
