<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>repository</artifactId>
  <name>Mycelium :: repository index :: provider</name>
  <description>Index format, signatures, resolver, bundle cache and publisher tools.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.resolver</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.utils</artifactId><version>1.11.8</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>biz.aQute.bnd</groupId><artifactId>biz.aQute.bndlib</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
