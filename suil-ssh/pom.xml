<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.suil</groupId>
    <artifactId>suil</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>suil-ssh</artifactId>
  <name>Suil over SSH</name>
  <description>Talks to the nodes: transport, facts, operations, the run engine and its records.</description>

  <dependencies>
    <dependency>
      <groupId>dev.suil</groupId>
      <artifactId>suil-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.suil</groupId>
      <artifactId>suil-core</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.apache.sshd</groupId>
      <artifactId>sshd-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.suil.ssh</Automatic-Module-Name>
              <Multi-Release>true</Multi-Release>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

</project>
