<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spores.core</artifactId>
  <name>Mycelium :: spores :: core</name>
  <description>How nodes agree, and on what: Raft and its replicated store as pure state machines.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>spores.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>schemas</artifactId><scope>test</scope></dependency>
    <!-- Another implementation under the same simulation. What its POM drags in it does not need. -->
    <dependency><groupId>io.microraft</groupId><artifactId>microraft</artifactId><version>0.7</version><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.17</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>soak</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><systemPropertyVariables><raft.schedules>10000</raft.schedules></systemPropertyVariables></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
