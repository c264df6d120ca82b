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
  <artifactId>shell-web</artifactId>
  <name>shell/web</name>
  <description>The page in the browser, and its server.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>shell</artifactId></dependency>
    <!-- the page in the browser -->
    <dependency><groupId>npm</groupId><artifactId>preact</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>shell</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
