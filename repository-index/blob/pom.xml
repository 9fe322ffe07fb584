<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>repository.blob</artifactId>
  <name>Mycelium :: repository index :: blob</name>
  <description>Downloads files by digest from several members at once. Bundles embed it.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>wire</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>schemas</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
