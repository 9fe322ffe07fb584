<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>__name__</groupId><artifactId>__name__</artifactId><version>1.0.0</version></parent>
  <artifactId>__name__.provider</artifactId>
  <!-- `mycelium dev` publishes the libraries of scope compile and runtime with this bundle. -->
  <dependencies>
    <dependency><groupId>__name__</groupId><artifactId>__name__.api</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.api</artifactId></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
  </dependencies>
</project>
