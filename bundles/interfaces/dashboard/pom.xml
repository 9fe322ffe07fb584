<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>dashboard</artifactId>
  <name>Mycelium :: dashboard</name>
  <description>The web UI for monitoring and operating a network. It requires the http component.</description>
  <properties><skipTests>false</skipTests><page.tests.skip>${skipTests}</page.tests.skip></properties>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>page</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration><executable>${project.basedir}/build-page</executable></configuration>
          </execution>
          <execution>
            <id>unit-page</id>
            <phase>test</phase>
            <goals><goal>exec</goal></goals>
            <configuration><skip>${page.tests.skip}</skip><executable>${project.basedir}/build-page</executable><arguments><argument>--test</argument></arguments></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
