<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../../pom.xml</relativePath>
  </parent>
  <artifactId>simulate</artifactId>
  <name>Mycelium :: mycorrhiza :: simulate</name>
  <description>Simulates the growth of a network and its behaviour under stress. An experimental component.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>mycorrhiza.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <!-- Embedded. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>mycorrhiza.core</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
