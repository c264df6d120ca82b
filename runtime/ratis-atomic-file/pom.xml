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
  <!-- A node's class path is sorted by name, and this jar must come before ratis-common. -->
  <artifactId>ratis-atomic-file</artifactId>
  <name>ratis-atomic-file</name>
  <description>Replaces one class of Apache Ratis, which empties a file when the disk is full. See docs/internals/adr/0003-ratis-damage.md.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId></dependency>
  </dependencies>
</project>
