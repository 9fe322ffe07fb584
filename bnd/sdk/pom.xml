<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: what it has is for capabilities outside of this checkout, and nothing else. -->
  <groupId>network.mycelium</groupId>
  <artifactId>sdk</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Mycelium :: SDK</name>
  <description>The parent of capabilities that are written outside of Mycelium's sources: the versions of the apis, and how a bundle is made. Who has another parent imports it as a BOM.</description>
  <licenses><license><name>MIT</name><url>https://spdx.org/licenses/MIT.html</url></license></licenses>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The same sources give the same bytes, so an unchanged bundle can be published again. -->
    <project.build.outputTimestamp>2000-01-01T00:00:00Z</project.build.outputTimestamp>
    <mycelium.version>0.1.0</mycelium.version>
    <!-- Where tests find the nodes that they start; `mycelium sdk` says it. -->
    <mycelium.dist/>
  </properties>
  <dependencyManagement>
    <dependencies>
      <!-- apis: scripts/sdk lists them here -->
      <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId><version>${mycelium.version}</version></dependency>
      <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><version>${mycelium.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><version>3.0.0</version><scope>provided</scope></dependency>
      <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><version>8.1.0</version><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><version>1.5.1</version><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><version>1.4.1</version><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Maven itself may run on an older Java: it compiles and tests by the Java 25 that it finds. -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25,)</version><useJdk>IfMatch</useJdk></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.15.0</version><configuration><parameters>true</parameters></configuration></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.6</version>
        <configuration>
          <trimStackTrace>true</trimStackTrace>
          <!-- The framework uses what newer Javas warn about. -->
          <argLine>--sun-misc-unsafe-memory-access=allow</argLine>
        </configuration>
      </plugin>
      <plugin>
        <!-- Lists the bundles that a test on real nodes must publish with this one. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>target/runtime.classpath</outputFile>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>network.mycelium</excludeGroupIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Tests on real nodes, called *IT: by `mvn verify`, when the bundles are made. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.5.6</version>
        <configuration>
          <trimStackTrace>true</trimStackTrace>
          <!-- What nodes wrote is kept when a test fails. -->
          <properties><configurationParameters>junit.jupiter.extensions.autodetection.enabled = true</configurationParameters></properties>
          <systemPropertyVariables><mycelium.dist>${mycelium.dist}</mycelium.dist></systemPropertyVariables>
        </configuration>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-maven-plugin</artifactId>
        <version>7.2.3</version>
        <dependencies>
          <dependency><groupId>network.mycelium</groupId><artifactId>bnd-commands</artifactId><version>${mycelium.version}</version></dependency>
        </dependencies>
        <executions>
          <execution>
            <goals><goal>bnd-process</goal></goals>
            <configuration>
              <!-- For every bundle; its own bnd.bnd adds to this. -->
              <bnd><![CDATA[
-reproducible: true
-noextraheaders: true
-removeheaders: Private-Package, Bnd-LastModified, Created-By, Tool
-runee: JavaSE-25
-conditionalpackage.support: network.mycelium.support.*
-plugin.commands: network.mycelium.bnd.CommandCapabilities
-plugin.baseline: network.mycelium.bnd.ApiBaseline
              ]]></bnd>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.0</version>
        <configuration>
          <archive>
            <manifestFile>${project.build.outputDirectory}/META-INF/MANIFEST.MF</manifestFile>
            <manifest><addDefaultEntries>false</addDefaultEntries></manifest>
            <addMavenDescriptor>false</addMavenDescriptor>
          </archive>
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
