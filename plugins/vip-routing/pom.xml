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
  <artifactId>vip-routing</artifactId>
  <name>vip-routing</name>
  <description>The model of an AWS network, the plan that moves a VIP in it, and the walk of packets to the VIP.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>aws-support</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency><!-- for snapshots and walks as JSON -->
  </dependencies>
</project>
