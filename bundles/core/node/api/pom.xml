<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../../pom.xml</relativePath>
  </parent>
  <artifactId>node.api</artifactId>
  <name>Mycelium :: node :: api</name>
  <description>What any bundle brings to the node that it runs on: commands, health checks, status, metrics; and what it reserves there.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- What the tests of command groups, checks and the like have in common. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>kit</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes><include>network/mycelium/node/*</include><include>META-INF/services/*</include></includes>
              <archive combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
