<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>network.mycelium</groupId><artifactId>mycelium</artifactId><version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>schemas</artifactId>
  <name>Mycelium :: schemas</name>
  <description>For tests: compiles .proto files with protoc, and compares codecs with protobuf-java.</description>
  <properties>
    <protoc.os>linux</protoc.os>
    <protoc.arch>x86_64</protoc.arch>
  </properties>
  <dependencies>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>network.mycelium</groupId><artifactId>testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>protoc</id>
            <phase>generate-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId><artifactId>protoc</artifactId><version>${protobuf.version}</version>
                  <type>exe</type><classifier>${protoc.os}-${protoc.arch}</classifier>
                  <outputDirectory>${project.build.directory}</outputDirectory><destFileName>protoc</destFileName>
                  <overWrite>true</overWrite>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><id>arm</id><activation><os><arch>aarch64</arch></os></activation><properties><protoc.arch>aarch_64</protoc.arch></properties></profile>
    <profile><id>mac</id><activation><os><family>mac</family></os></activation><properties><protoc.os>osx</protoc.os></properties></profile>
  </profiles>
</project>
