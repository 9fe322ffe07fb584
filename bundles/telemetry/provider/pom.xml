<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>telemetry</artifactId>
  <name>Mycelium :: telemetry :: provider</name>
  <description>Stores and queries metrics, reads sensors, and sends alerts. A component.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>telemetry.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>mycorrhiza.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- Embedded. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>telemetry.core</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>0.27</version></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>schemas</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.director</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.json</groupId><artifactId>json</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
