<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ipfs</artifactId>
  <name>Mycelium :: ipfs :: provider</name>
  <description>Content-addressed storage that the network keeps, repairs and serves, and that IPFS tools understand. A component, loaded when wanted.</description>
  <properties>
    <jfuse.version>0.7.3</jfuse.version>
  </properties>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>trust.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <!-- Embedded. -->
    <dependency><groupId>org.cryptomator</groupId><artifactId>jfuse-api</artifactId><version>${jfuse.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.cryptomator</groupId><artifactId>jfuse-linux-amd64</artifactId><version>${jfuse.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.cryptomator</groupId><artifactId>jfuse-linux-aarch64</artifactId><version>${jfuse.version}</version><optional>true</optional></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>tar</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.core</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.store</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.exchange</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.content</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.gateway</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.replication</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
