package dev.suil.internal.types.packages;

/** The desired state of a package. */
public sealed interface PackageState {

    /** Installed in any version, or provided by another package. */
    record Present() implements PackageState {}

    /** Installed in the newest version in the node's package index. */
    record Latest() implements PackageState {}

    /** Installed at a specific version. With a trailing {@code *}, any version with that prefix matches. */
    record Version(String version) implements PackageState {

        boolean matches(String installed) {
            return version.endsWith("*")
                    ? installed.startsWith(version.substring(0, version.length() - 1))
                    : installed.equals(version);
        }
    }

    /** Not installed. */
    record Absent() implements PackageState {}
}
