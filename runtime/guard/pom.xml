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
  <artifactId>runtime-guard</artifactId>
  <name>runtime/guard</name>
  <description>The process that ends what a node runs when the lease ends, and its client.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
