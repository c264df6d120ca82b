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
  <artifactId>runtime-store</artifactId>
  <name>runtime/store</name>
  <description>The third vote of two nodes as an object in S3 or in a shared directory.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId></dependency>
    <!-- our signatures and region names are compared with theirs -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>regions</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
