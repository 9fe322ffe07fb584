<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>tar</artifactId>
  <name>Mycelium :: tar</name>
  <description>Reads tar archives, whoever made them. Plain Java, embedded by whoever uses it.</description>
</project>
