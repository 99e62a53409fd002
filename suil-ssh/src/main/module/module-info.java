/**
 * Applies a workspace to its hosts. Open at run time, like {@code dev.suil.core}.
 *
 * <p>Apache MINA SSHD is not named here, because its usual two jars share packages. They stay on the class path, or
 * the automatic module {@code sshd-osgi} replaces them.
 */
open module dev.suil.ssh {
    requires transitive dev.suil.core;
    requires java.management;
    requires static jdk.management;
    requires static org.jspecify;
    // for Apache MINA SSHD
    requires java.rmi;
    requires java.security.jgss;

    exports dev.suil.ssh;
    exports dev.suil.ssh.report;
}
