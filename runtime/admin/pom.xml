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
  <artifactId>runtime-admin</artifactId>
  <name>runtime/admin</name>
  <description>The admin socket between the shell and a node, and the records that both read.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>plugin-api</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <proc>full</proc>
              <annotationProcessorPaths combine.self="override">
                <!-- writes a builder and "with" methods for each record marked @RecordBuilder -->
                <path><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-processor</artifactId><version>${record-builder.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
