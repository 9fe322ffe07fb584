<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>containers.compose</artifactId>
  <name>Mycelium :: containers :: Compose</name>
  <description>Reads Compose files and translates them into deployments.</description>
  <properties><incremental.inputs>../../docs/compose.md</incremental.inputs></properties>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>containers.volumes</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.director</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
