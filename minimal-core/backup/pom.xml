<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>backup</artifactId>
  <name>Mycelium :: minimal core :: backup</name>
  <description>Writes and reads backups of a node home. Plain Java, embedded by the launcher and by the bundle that makes them.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>files</artifactId></dependency>
  </dependencies>
</project>
