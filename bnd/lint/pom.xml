<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lint</artifactId>
  <name>Mycelium :: lint</name>
  <description>Runs javac's and ErrorProne's checks on the files that changed; a tool of the build, never part of a node.</description>
  <properties><argLine>-Djava.io.tmpdir=${tests.tmp} ${tests.jvm} @${maven.multiModuleProjectDirectory}/.mvn/jvm.config</argLine></properties>
  <dependencies>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>2.52.0</version><scope>runtime</scope></dependency>
  </dependencies>
</project>
