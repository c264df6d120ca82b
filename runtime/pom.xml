<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>runtime</artifactId>
  <name>runtime</name>
  <description>The ark node: consensus, heartbeats, guard, kit-host, admin server.</description>

  <properties>
    <maven.test.skip>true</maven.test.skip><!-- the module runtime/tests compiles and runs src/test -->
  </properties>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>plugin-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>org.pf4j</groupId><artifactId>pf4j</artifactId></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>polyglot</artifactId></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>js</artifactId><type>pom</type><scope>runtime</scope></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>python</artifactId><type>pom</type><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>ratis-atomic-file</artifactId></dependency><!-- before Ratis -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The version that "ark version" and "ark status" show. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
