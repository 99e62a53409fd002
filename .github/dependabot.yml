version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
    ignore:
      # This project does not meet the terms of use of later versions.
      - dependency-name: net.jqwik:*
      # Version 3 needs Jackson 3.
      - dependency-name: com.networknt:json-schema-validator
        update-types: [version-update:semver-major]
      # Later versions do not run on JDK 17.
      - dependency-name: com.google.errorprone:error_prone_core
      # Later versions need Maven 3.9.
      - dependency-name: org.codehaus.mojo:exec-maven-plugin
        versions: [">= 3.7"]
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
        versions: [">= 1.9"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
