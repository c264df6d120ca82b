<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>npm</artifactId>
    <version>0.7.0</version>
  </parent>
  <groupId>npm</groupId>
  <artifactId>preact</artifactId>
  <version>11.3.1</version><!-- the root pom names it, too -->
  <name>preact</name>
  <description>Renders the page in the browser.</description>
  <url>https://preactjs.com</url>
  <licenses>
    <license><name>MIT</name></license>
  </licenses>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
