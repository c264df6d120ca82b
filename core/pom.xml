<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>core</artifactId>
  <name>core</name>
  <description>Every decision of a cluster and of its nodes, as pure functions, and the format in which they are stored.</description>

  <dependencies>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency><!-- the codec's; the core itself uses no library -->
  </dependencies>

  <profiles>
    <profile>
      <id>soak</id>
      <properties>
        <maven.main.skip>false</maven.main.skip>
      </properties>
    </profile>
  </profiles>
</project>
