<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>support</artifactId>
  <name>Mycelium :: support</name>
  <description>Mechanisms that capabilities share. Plain Java without global state; a bundle embeds the packages that it uses.</description>
  <dependencies>
    <!-- Only for support.protobuf, whose users declare it themselves. -->
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><optional>true</optional></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <!-- As on a node: see jvm.options. -->
        <configuration><systemPropertyVariables><jdk.http.auth.tunneling.disabledSchemes>none</jdk.http.auth.tunneling.disabledSchemes></systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
