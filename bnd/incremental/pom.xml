<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>incremental</artifactId>
  <name>Mycelium :: incremental build</name>
  <description>A Maven extension that skips the steps of a module whose inputs did not change; a tool of the build, never part of a node.</description>
  <dependencies>
    <dependency><groupId>org.apache.maven</groupId><artifactId>maven-core</artifactId><version>3.8.7</version><scope>provided</scope></dependency>
  </dependencies>
</project>
