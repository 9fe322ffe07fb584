<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>itests</artifactId>
  <name>Mycelium :: integration tests</name>
  <description>The core in a real Felix and in real processes, with faults.</description>
  <properties>
    <mycelium.dist>${maven.multiModuleProjectDirectory}/minimal-core/distribution/target/mycelium</mycelium.dist>
    <skipTests>false</skipTests>
    <train.skip>${skipTests}</train.skip>
    <!-- Rounds of the tests that can run long; the profile soak raises them to the figures of docs/benchmarks.md. -->
    <it.forks>2</it.forks>
    <kills>12</kills>
    <!-- Nodes that boot from what a power cut leaves. -->
    <boots>4</boots>
    <soak.seconds>30</soak.seconds>
    <!-- Among whom idle traffic is counted. -->
    <idle.nodes>4</idle.nodes>
    <!-- Of the largest network on this machine; 0: none. -->
    <nodes>0</nodes>
    <!-- There is nothing in it for others. -->
    <maven.install.skip>true</maven.install.skip>
    <!-- Whether helia is tested: installing it takes minutes and half a gigabyte. -->
    <helia>false</helia>
    <!-- Whether peers are tested that are built from Go modules. -->
    <peers>false</peers>
    <!-- Whether the packages of `mycelium dist` are made and tried: it takes root, debootstrap and minutes. -->
    <packages>false</packages>
    <!-- How often containers are deployed and undeployed, and how long nodes that run some are killed. -->
    <deployments>16</deployments>
    <chaos.minutes>1</chaos.minutes>
    <!-- Whether PostgreSQL and Redis are deployed: their images are large. -->
    <databases>false</databases>
    <!-- How often a running machine is moved by plan. -->
    <migrations>0</migrations>
    <!-- Whether a machine with a copy meets the rarer faults too, as that both its nodes die at once. -->
    <machine.faults>false</machine.faults>
    <mutations>2000</mutations>
    <operations>1000</operations>
    <cycles>3000</cycles>
    <!-- Files of a home that are damaged, each in one way. -->
    <damages>24</damages>
    <!-- Whether the listings in bnd/baseline are written anew. -->
    <api.record>false</api.record>
  </properties>
  <dependencies>
    <!-- For the order of the build: the tests run against its folder. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>distribution</artifactId><version>${project.version}</version><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>launcher</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>node.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>storage</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>shell.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>shell</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>greeter.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p.core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>identity</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>repository.peers</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>component.director</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>libp2p</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Foreign libp2p peers as processes. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>bench</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>capsules.api</artifactId><scope>test</scope></dependency>
    <!-- Beside other implementations of IPFS. -->
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.core</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.store</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.exchange</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>ipfs.content</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>mycorrhiza.core</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>containers.runtime</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><scope>test</scope></dependency>
    <!-- Compares exported packages with what was recorded of them. -->
    <dependency><groupId>biz.aQute.bnd</groupId><artifactId>biz.aQute.bndlib</artifactId><scope>test</scope></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>bnd-commands</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- What a capability is compiled against. -->
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><scope>test</scope></dependency>
    <!-- Tells from a dump of a heap what keeps a class loader. -->
    <dependency><groupId>org.netbeans.modules</groupId><artifactId>org-netbeans-lib-profiler</artifactId><version>RELEASE220</version><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.dylibso.chicory</groupId><artifactId>wabt</artifactId><version>1.7.5</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-native</artifactId><version>4.14.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-junit4</artifactId><version>4.14.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-link-mvn</artifactId><version>4.14.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.url</groupId><artifactId>pax-url-aether</artifactId><version>2.6.14</version><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>1.7.36</version><scope>test</scope></dependency>
    <dependency><groupId>javax.inject</groupId><artifactId>javax.inject</artifactId><version>1</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <!-- The tests boot hundreds of nodes, each in a third less time then. Without it they only take longer. -->
          <execution>
            <id>it-train</id>
            <phase>pre-integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${train.skip}</skip>
              <executable>timeout</executable>
              <arguments>
                <argument>300</argument>
                <argument>${maven.multiModuleProjectDirectory}/scripts/train</argument>
                <argument>${mycelium.dist}</argument>
              </arguments>
              <environmentVariables><JAVA_HOME>${java.home}</JAVA_HOME></environmentVariables>
              <successCodes><successCode>0</successCode><successCode>1</successCode><successCode>124</successCode></successCodes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <!-- Nodes mostly wait for each other: two classes at a time use the processors that one leaves idle. -->
          <forkCount>${it.forks}</forkCount>
          <!-- The longest smoke classes, SharedNodesIT and SharedHostsIT, then start early, and short ones end the run. -->
          <runOrder>reversealphabetical</runOrder>
          <!-- A framework leaves its URL handlers in its process; the next class may want others. -->
          <reuseForks>false</reuseForks>
          <argLine>-Djava.io.tmpdir=${tests.tmp} ${tests.jvm} -XX:+UseSerialGC -Xmx768m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</argLine>
          <!-- Nodes' logs are kept when a test fails. -->
          <properties><configurationParameters>junit.jupiter.extensions.autodetection.enabled = true</configurationParameters></properties>
          <!-- What a node does in little memory is what is tested; the default grows with the machine. -->
          <environmentVariables><MYCELIUM_JAVA_OPTIONS>-Xmx96m</MYCELIUM_JAVA_OPTIONS></environmentVariables>
          <systemPropertyVariables>
            <mycelium.dist>${mycelium.dist}</mycelium.dist>
            <mycelium.checkout>${maven.multiModuleProjectDirectory}</mycelium.checkout>
            <kills>${kills}</kills>
            <boots>${boots}</boots>
            <soak.seconds>${soak.seconds}</soak.seconds>
            <idle.nodes>${idle.nodes}</idle.nodes>
            <nodes>${nodes}</nodes>
            <helia>${helia}</helia>
            <peers>${peers}</peers>
            <packages>${packages}</packages>
            <deployments>${deployments}</deployments>
            <chaos.minutes>${chaos.minutes}</chaos.minutes>
            <databases>${databases}</databases>
            <migrations>${migrations}</migrations>
            <machine.faults>${machine.faults}</machine.faults>
            <mutations>${mutations}</mutations>
            <operations>${operations}</operations>
            <cycles>${cycles}</cycles>
            <damages>${damages}</damages>
            <api.record>${api.record}</api.record>
            <seed>${seed}</seed>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><id>soak</id><properties><kills>200</kills><boots>10000</boots><damages>100000</damages><soak.seconds>300</soak.seconds><idle.nodes>20</idle.nodes><nodes>50</nodes><deployments>3600</deployments><chaos.minutes>5</chaos.minutes><databases>true</databases><migrations>9</migrations><machine.faults>true</machine.faults><mutations>10000</mutations><helia>true</helia></properties></profile>
    <profile><id>peers</id><properties><peers>true</peers></properties></profile>
    <profile><id>packages</id><properties><packages>true</packages></properties></profile>
    <profile><id>any-seed</id><activation><property><name>!seed</name></property></activation><properties><seed/></properties></profile>
  </profiles>
</project>
