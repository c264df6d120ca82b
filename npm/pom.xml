<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.genericark</groupId>
    <artifactId>generic-ark</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>npm</artifactId>
  <packaging>pom</packaging>
  <name>npm</name>
  <description>Packs packages of npm as jars. Each module has the name, version and licence of its package, so that THIRD-PARTY.txt and sbom.json list it.</description>

  <modules>
    <module>core-js-pure</module>
    <module>preact</module>
  </modules>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version><scope>test</scope></dependency><!-- inherited, but no package needs it -->
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.build.directory}/node_modules/${project.artifactId}</directory>
        <targetPath>npm/${project.artifactId}</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>dist/*.mjs</include>
          <include>internals/*.js</include>
          <include>modules/*.js</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <executions>
            <execution>
              <id>node-version</id>
              <phase>validate</phase>
              <goals>
                <goal>exec</goal>
              </goals>
              <configuration>
                <executable>node</executable>
                <arguments>
                  <argument>--eval</argument>
                  <argument>if (26 > parseInt(process.versions.node)) throw 'Generic ARK is built with Node.js 26 or later, but this is ' + process.version + '. Next: install it from nodejs.org.'</argument>
                </arguments>
              </configuration>
            </execution>
            <execution>
              <id>npm-install</id>
              <phase>generate-resources</phase>
              <goals>
                <goal>exec</goal>
              </goals>
              <configuration>
                <executable>npm</executable>
                <arguments>
                  <argument>install</argument>
                  <argument>--prefix=${project.build.directory}</argument>
                  <argument>--no-save</argument>
                  <argument>--ignore-scripts</argument>
                  <argument>--prefer-offline</argument>
                  <argument>--no-audit</argument>
                  <argument>--no-fund</argument>
                  <argument>--no-update-notifier</argument>
                  <argument>${project.artifactId}@${project.version}</argument>
                </arguments>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
