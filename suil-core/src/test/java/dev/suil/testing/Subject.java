package dev.suil.testing;

/** Tags that name what a test is about. {@code .ci/run} reads the names and their comments from this file. */
public final class Subject {

    /** Accounts, rights, sshd, and the undo after a lock-out. */
    public static final String ACCESS = "access";

    /** Runs on fleets: dry runs, handlers, phases, reboots and history. */
    public static final String APPLY = "apply";

    /** The manual's commands that build or measure suil. For a release, and not in 'all'. */
    public static final String BUILD = "build";

    /** Logins, sudo, the SSH clients, and lost connections. */
    public static final String CONNECTIONS = "connections";

    /** Compose, with podman. */
    public static final String CONTAINERS = "containers";

    /** The tutorial, the cookbook, the help, the screens and the installation. */
    public static final String DOCUMENTS = "documents";

    /** Hosts with their own kernel: SELinux and Docker. Slow, and in no other subject. */
    public static final String EMULATED = "emulated";

    /** Failed applies, rollbacks, and power cuts. */
    public static final String FAILURES = "failures";

    /** Edits of the data on hosts that have the old data, and the recipes for releases. */
    public static final String HISTORY = "history";

    /** Each ready module, own modules, and the import of a host. */
    public static final String MODULES = "modules";

    /** NixOS hosts. */
    public static final String NIXOS = "nixos";

    /** apt, and the package managers of other systems. */
    public static final String PACKAGES = "packages";

    /** Ready modules on hosts with a past. */
    public static final String PASTS = "pasts";

    /** Leftovers, mistakes in the data, and outdated checkouts. */
    public static final String PRUNING = "pruning";

    /** The last release and this checkout, with the same input. It needs the Git history. */
    public static final String RELEASES = "releases";

    /** Secrets, hostile users and hostile hosts. */
    public static final String SECURITY = "security";

    /** The README's role on each supported system or its stand-in. */
    public static final String SYSTEMS = "systems";

    /** Debian testing, as an early warning. It changes by itself. */
    public static final String TESTING = "testing";

    /** The fields of each resource type. */
    public static final String TYPES = "types";

    private Subject() {}
}
