<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Builds the programs of docs/embedding.md in one go. They inherit nothing, and take suil from the repository. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>programs</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <modules>
    <module>inventory</module>
    <module>boot</module>
    <module>rollout</module>
    <module>database</module>
    <module>planner</module>
    <module>packagings</module>
  </modules>
</project>
