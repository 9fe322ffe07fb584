<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>bnd-commands</artifactId>
  <name>Mycelium :: commands in manifests</name>
  <description>Plugins of bnd: they list the shell commands of a component, and join its descriptions; a tool of the build, never part of a node.</description>
  <!-- It runs within Maven, which may run on an older Java. -->
  <properties><maven.compiler.release>17</maven.compiler.release></properties>
  <dependencies>
    <dependency><groupId>biz.aQute.bnd</groupId><artifactId>biz.aQute.bndlib</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
