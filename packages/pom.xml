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
  <artifactId>packages</artifactId>
  <packaging>pom</packaging>
  <name>packages</name>
  <description>High-availability cluster runtime: a service runs on one machine at a time, and on another one when that machine fails.</description>

  <properties>
    <!-- of every file in the packages: class-data archives fit only jars with the time that they were made with -->
    <project.build.outputTimestamp>${maven.build.timestamp}</project.build.outputTimestamp>
    <ark.packages>${maven.multiModuleProjectDirectory}/build/packages</ark.packages>
    <ark.formats>all</ark.formats>
  </properties>

  <dependencies>
    <dependency><groupId>io.genericark</groupId><artifactId>dist</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <!-- records the classes for the class-data archives -->
    <dependency><groupId>io.genericark</groupId><artifactId>testbed</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.genericark</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.11.1</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
              <excludedGroups>io.genericark</excludedGroups>
              <excludedScopes>test</excludedScopes>
              <acceptPomPackaging>true</acceptPomPackaging>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
              <outputName>sbom</outputName>
              <outputFormat>json</outputFormat>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>assemble</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/assemble</executable>
              <environmentVariables>
                <MAVEN_JAVA_HOME>${java.home}</MAVEN_JAVA_HOME>
              </environmentVariables>
              <arguments>
                <argument>${ark.dist}</argument>
                <argument>${project.build.directory}</argument>
                <argument>${ark.packages}</argument>
                <argument>${project.version}</argument>
                <argument>${project.build.outputTimestamp}</argument>
                <argument>${ark.formats}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>de.dentrassi.maven</groupId>
        <artifactId>rpm</artifactId>
        <version>1.13.0</version>
        <configuration>
          <attach>false</attach>
          <skipSigning>true</skipSigning>
          <evalHostname>false</evalHostname>
          <summary>High-availability cluster runtime</summary>
          <group>System Environment/Daemons</group>
          <license>see /opt/ark/THIRD-PARTY.txt</license>
          <targetDir>${ark.packages}</targetDir>
          <requires>
            <require>bash</require>
            <require>findutils</require>
            <require>gawk</require>
            <require>grep</require>
            <require>iproute</require>
            <require>sed</require>
            <require>util-linux</require>
          </requires>
          <!-- Not required, so that an upgrade on a machine without a mirror does not fail. deb/control has the same for Debian. -->
          <recommends>
            <recommend>diffutils</recommend><!-- cmp, for the kit postgresql -->
            <recommend>iputils</recommend><!-- arping, for the kit ip-address -->
            <recommend>perl-interpreter</recommend><!-- for ark.pl, keeper.pl, and the kit filesystem -->
            <recommend>procps</recommend><!-- sysctl, for the kit ip-address. On Red Hat, procps-ng provides this name -->
            <recommend>python3</recommend><!-- for the kits http-echo and vsphere -->
          </recommends>
          <beforeInstallation><file>${project.build.directory}/rpm-pre</file></beforeInstallation>
          <afterInstallation><file>rpm/post</file></afterInstallation>
          <afterTransaction><file>rpm/posttrans</file></afterTransaction>
          <beforeRemoval><file>rpm/preun</file></beforeRemoval>
          <afterRemoval><file>rpm/postun</file></afterRemoval>
          <rulesets>
            <ruleset>
              <id>program</id>
              <rules>
                <rule><when><type>directory</type></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/ark</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/make-archives</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/java/bin/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/java/lib/jspawnhelper</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/systemd/before-</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/systemd/after-</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/systemd/restart</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/demo-disk/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/drbd/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/filesystem/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/group/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/http-echo/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><prefix>/opt/ark/scripts/lifekeeper-sample/</prefix></when><mode>0755</mode><last>true</last></rule>
                <rule><when><type>file</type></when><mode>0644</mode></rule>
              </rules>
            </ruleset>
          </rulesets>
          <entries>
            <entry><name>/opt/ark</name><directory>true</directory><user>root</user><group>root</group><mode>0755</mode></entry>
            <entry><name>/usr/lib/systemd/system/ark.service</name><file>systemd/ark.service</file><user>root</user><group>root</group><mode>0644</mode></entry>
            <entry><name>/usr/lib/systemd/system/ark@.service</name><file>systemd/ark@.service</file><user>root</user><group>root</group><mode>0644</mode></entry>
            <entry><name>/usr/lib/systemd/system/ark-ui.service</name><file>systemd/ark-ui.service</file><user>root</user><group>root</group><mode>0644</mode></entry>
            <entry>
              <name>/etc/needrestart/conf.d/generic-ark.conf</name>
              <file>systemd/needrestart.conf</file>
              <configuration>true</configuration>
              <noreplace>true</noreplace>
              <user>root</user>
              <group>root</group>
              <mode>0644</mode>
            </entry>
            <entry><!-- manual pages and completion; the directories belong to the system -->
              <name>/usr/share</name>
              <collect><from>${project.build.directory}/share</from><directories>false</directories></collect>
              <ruleset>program</ruleset>
              <user>root</user>
              <group>root</group>
            </entry>
            <entry><name>/usr/sbin/ark</name><linkTo>/opt/ark/ark</linkTo><user>root</user><group>root</group></entry>
            <entry><name>/etc/ark</name><directory>true</directory><user>root</user><group>root</group><mode>0755</mode></entry>
            <!-- as the node sets it: rpm resets the mode at each upgrade -->
            <entry><name>/var/lib/ark</name><directory>true</directory><user>root</user><group>root</group><mode>0700</mode></entry>
          </entries>
        </configuration>
        <executions>
          <execution>
            <id>with-java</id>
            <phase>package</phase>
            <goals>
              <goal>rpm</goal>
            </goals>
            <configuration>
              <packageName>generic-ark</packageName>
              <architecture>x86_64</architecture>
              <outputFileName>generic-ark-${project.version}.x86_64.rpm</outputFileName>
              <conflicts>
                <conflict>generic-ark-system-java</conflict>
              </conflicts>
              <entries combine.children="append">
                <entry>
                  <name>/opt/ark</name>
                  <collect><from>${project.build.directory}/ark</from></collect>
                  <ruleset>program</ruleset>
                  <user>root</user>
                  <group>root</group>
                </entry>
                <entry><name>/opt/ark/java/lib/security/jssecacerts</name><linkTo>/etc/ark/cacerts</linkTo><user>root</user><group>root</group></entry>
              </entries>
            </configuration>
          </execution>
          <execution>
            <id>system-java</id>
            <phase>package</phase>
            <goals>
              <goal>rpm</goal>
            </goals>
            <configuration>
              <packageName>generic-ark-system-java</packageName>
              <architecture>noarch</architecture>
              <outputFileName>generic-ark-system-java-${project.version}.noarch.rpm</outputFileName>
              <requires combine.children="append">
                <require>jre-25-headless</require><!-- OpenJDK on Red Hat, Corretto on Amazon Linux -->
              </requires>
              <provides>
                <provide>generic-ark</provide>
              </provides>
              <conflicts>
                <conflict>generic-ark</conflict>
              </conflicts>
              <entries combine.children="append">
                <entry>
                  <name>/opt/ark</name>
                  <collect><from>${project.build.directory}/system-java/ark</from></collect>
                  <ruleset>program</ruleset>
                  <user>root</user>
                  <group>root</group>
                </entry>
              </entries>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- on machines of their own; the class is compiled with the other end-to-end tests -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <testClassesDirectory>${project.basedir}/../testbed/target/test-classes</testClassesDirectory>
          <groups>packages</groups>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>level2</id>
      <properties>
        <ark.formats>test</ark.formats>
      </properties>
      <dependencies>
        <!-- After the demos, whose nodes would lose their leases while the packages are compressed. -->
        <dependency><groupId>io.genericark</groupId><artifactId>demos</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
