<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>launcher</artifactId>
  <name>Mycelium :: minimal core :: launcher</name>
  <description>The plain Java program that verifies the core, boots Felix and holds the node home.</description>
  <dependencies>
    <!-- Embedded. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>backup</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>org.apache.karaf.jaas</groupId><artifactId>org.apache.karaf.jaas.boot</artifactId><version>4.4.10</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId><configuration><archive><manifest><mainClass>network.mycelium.launcher.NodeLauncher</mainClass></manifest></archive></configuration></plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded-files</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <includes>network/mycelium/files/*,network/mycelium/backup/*,network/mycelium/support/crypto/*,network/mycelium/support/deadline/*,network/mycelium/node/text/TextFile*,org/apache/karaf/**</includes>
              <artifactItems>
                <artifactItem><groupId>network.mycelium</groupId><artifactId>files</artifactId></artifactItem>
                <artifactItem><groupId>network.mycelium</groupId><artifactId>support</artifactId></artifactItem>
                <artifactItem><groupId>network.mycelium</groupId><artifactId>backup</artifactId></artifactItem>
                <artifactItem><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></artifactItem>
                <artifactItem><groupId>org.apache.karaf.jaas</groupId><artifactId>org.apache.karaf.jaas.boot</artifactId></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
