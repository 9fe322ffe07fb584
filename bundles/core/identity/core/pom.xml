<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../../../pom.xml</relativePath>
  </parent>
  <artifactId>identity.core</artifactId>
  <name>Mycelium :: identity :: core</name>
  <description>Who may speak for a network, and what holds in it: charters and statements as a pure state machine.</description>
  <dependencies>
    <dependency><groupId>network.mycelium</groupId><artifactId>support</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>simulation</artifactId><scope>test</scope></dependency>
    <!-- The messages that it reads and writes by hand. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>identity.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>schemas</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <!-- Another implementation of BIP-39. -->
    <dependency>
      <groupId>org.bitcoinj</groupId><artifactId>bitcoinj-core</artifactId><version>0.17</version><scope>test</scope>
      <exclusions>
        <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.google.protobuf</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <properties>
    <!-- Of the simulated network, and of random sets of documents; the profile soak raises them. -->
    <swim.nodes>200</swim.nodes>
    <swim.minutes>1</swim.minutes>
    <sets>1000</sets>
    <orders>20</orders>
  </properties>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <swim.nodes>${swim.nodes}</swim.nodes><swim.minutes>${swim.minutes}</swim.minutes>
            <sets>${sets}</sets><orders>${orders}</orders>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><id>soak</id><properties><swim.nodes>10000</swim.nodes><swim.minutes>60</swim.minutes><sets>10000</sets><orders>1000</orders><argLine>-Xmx6g</argLine></properties></profile>
  </profiles>
</project>
