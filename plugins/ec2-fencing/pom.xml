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
  <artifactId>ec2-fencing</artifactId>
  <name>ec2-fencing</name>
  <description>Shuts lost EC2 instances down.</description>
  <properties>
    <ark.proc>full</ark.proc>
  </properties>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>plugin-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>aws-support</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>plugin-api</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>aws-support</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>aws-sim</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Plugin-Id>ec2-fencing</Plugin-Id>
              <Plugin-Version>0.7.0</Plugin-Version>
              <Plugin-Requires>&gt;=0.7.0 &amp; &lt;1.0.0</Plugin-Requires>
              <Plugin-Description>Shuts lost EC2 instances down</Plugin-Description>
              <Plugin-Provider>Generic ARK</Plugin-Provider>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
