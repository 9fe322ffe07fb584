<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>network.mycelium</groupId><artifactId>sdk</artifactId><version>__version__</version><relativePath/></parent>
  <groupId>quickstart</groupId>
  <artifactId>quickstart</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>
  <description>The programs of docs/mycorrhiza-api.md, which use the market and the mesh.</description>
  <modules>
    <module>programs</module>
  </modules>
</project>
