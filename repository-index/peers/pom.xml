<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>repository.peers</artifactId>
  <name>Mycelium :: repository index :: peers</name>
  <description>The network's repository: indexes that all members hold, bundles fetched from members that have them.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.blob</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <!-- Its protocol buffers only, embedded. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>schemas</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
