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
  <artifactId>core</artifactId>
  <name>core</name>
  <description>Every decision of a cluster and of its nodes, as pure functions, and the format in which they are stored.</description>

  <dependencies>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency><!-- the codec's; the core itself uses no library -->
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId></dependency>
    <!-- only the annotation @CompileTimeConstant, which the lint checks; it is not shipped -->
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version><scope>provided</scope></dependency>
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
      <!-- the cluster of the golden scenarios, on which testbed generates the output in the manual -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>scenarios</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <!-- also in a build without tests (then it is empty), because testbed resolves it -->
            <configuration>
              <skip>false</skip>
              <includes>
                <include>io/genericark/scenario/**</include>
                <include>io/genericark/codec/StateDigest*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>soak</id>
      <properties>
        <maven.main.skip>false</maven.main.skip>
      </properties>
    </profile>
  </profiles>
</project>
