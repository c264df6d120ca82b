<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>runtime</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>runtime-node</artifactId>
  <name>runtime/node</name>
  <description>The process that keeps the lease, takes part in consensus, and runs the core.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-admin</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-alerts</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>ratis-atomic-file</artifactId></dependency><!-- before Ratis -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-admin</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-kit-host</artifactId><scope>test</scope></dependency><!-- KitHostRenewalTest starts one -->
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount><!-- the tests wait more than they work -->
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
