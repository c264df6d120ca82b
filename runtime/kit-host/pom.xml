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
  <artifactId>runtime-kit-host</artifactId>
  <name>runtime/kit-host</name>
  <description>The process that runs kits: jars, JavaScript, Python, executables, OCF agents, systemd units.</description>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-kit-client</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>polyglot</artifactId></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>js</artifactId><type>pom</type><scope>runtime</scope></dependency>
    <dependency><groupId>org.graalvm.polyglot</groupId><artifactId>python</artifactId><type>pom</type><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>npm</groupId><artifactId>core-js-pure</artifactId><scope>runtime</scope></dependency>
    <!-- The kit tools work by starting a kit-host, so most of their tests are here. -->
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-kit-tools</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>runtime-base</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>3</forkCount><!-- the tests wait more than they work -->
          <systemPropertyVariables>
            <ark.dist>${project.build.directory}/test-dist</ark.dist><!-- the archive below -->
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- The tests start some eighty kit-hosts; half of their time would go into loading the libraries. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>class-archive</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${ark.training.skip}</skip>
              <executable>${ark.java}</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.genericark.kithost.training.KitHostClasses</argument>
                <argument>${project.build.directory}/test-dist</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
