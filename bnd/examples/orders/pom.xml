<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>network.mycelium</groupId><artifactId>sdk</artifactId><version>__version__</version><relativePath/></parent>
  <groupId>orders</groupId>
  <artifactId>orders</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>
  <description>The application of docs/real-application.md: an order service, and a component that uses it.</description>
  <modules>
    <module>api</module>
    <module>provider</module>
    <module>report</module>
  </modules>
</project>
