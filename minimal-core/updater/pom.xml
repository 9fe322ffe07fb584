<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>updater</artifactId>
  <name>Mycelium :: minimal core :: updater</name>
  <description>Installs a distribution from the network into a spare slot, and tries it.</description>
  <properties>
    <!-- The simulation runs the real start script. -->
    <incremental.inputs>../../mycelium ../distribution/src/main/dist/slots.sh</incremental.inputs>
  </properties>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>tar</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
