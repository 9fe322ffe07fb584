<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>quickstart</groupId><artifactId>quickstart</artifactId><version>1.0.0</version></parent>
  <artifactId>quickstart.programs</artifactId>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>mycorrhiza.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
  </dependencies>
</project>
