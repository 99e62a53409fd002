#!/bin/sh
# Makes a small Java with what suil needs: runtime.sh JDK FOLDER
set -eu
rm -rf "$2"
"$1/bin/jlink" --output "$2" --strip-debug --no-header-files --no-man-pages --compress=2 --add-modules \
  java.base,java.logging,java.management,java.naming,java.rmi,java.security.jgss,java.sql,java.xml,jdk.compiler,jdk.crypto.ec,jdk.management,jdk.unsupported,jdk.zipfs
# suil adds its own classes to this archive, and starts in half the time.
"$2/bin/java" -Xshare:dump >/dev/null
