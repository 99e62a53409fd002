package dev.suil.internal.workspace;

import dev.suil.data.Origin;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where a module comes from, according to {@code modules.yaml}. */
public sealed interface ModuleSource {

    /** The location of the module in {@code modules.yaml}. */
    Origin place();

    /** A workspace folder: {@code modules/<name>}. */
    record Local(Origin place) implements ModuleSource {}

    /** A built-in module. A workspace folder with the same name overrides it. */
    record Builtin(Origin place) implements ModuleSource {}

    /**
     * A Git repository.
     *
     * @param url the URL for {@code git clone}
     * @param version a tag, or a full commit id
     * @param path the module's folder in the repository; null for the root folder
     * @param otherPath the module's folder if the repository has no {@code path}; null if there is only one choice
     * @param commit the commit that the version must resolve to; null if it is not pinned
     */
    record Git(
            String url,
            String version,
            @Nullable String path,
            @Nullable String otherPath,
            @Nullable String commit,
            Origin place)
            implements ModuleSource {

        public Git(String url, String version, @Nullable String path, @Nullable String commit, Origin place) {
            this(url, version, path, null, commit, place);
        }

        /**
         * The file in a checkout that records its commit. This name keeps git from treating the checkout as a
         * repository.
         */
        public static final String MARK = ".git";

        /** Whether the code can change only together with {@code modules.yaml}. */
        public boolean pinned() {
            return commit != null || isCommit(version);
        }

        /** The folder under {@code cache} for this version of the repository. It exists if the version is installed. */
        public Path checkout(Path cache) {
            Path unpinned = checkout(cache, "");
            return commit == null || isInstalled(unpinned, commit) ? unpinned : checkout(cache, commit);
        }

        private Path checkout(Path cache, String pin) {
            return cache.resolve("git")
                    .resolve(
                            Bytes.of(url + "\n" + version + "\n" + pin).sha256().substring(0, 32));
        }

        private static boolean isInstalled(Path checkout, String commit) {
            try {
                return Files.readString(checkout.resolve(MARK)).strip().equals(commit);
            } catch (IOException e) {
                return false;
            }
        }

        /** The commit that is installed under {@code cache}; empty if none is. */
        public Optional<String> installed(Path cache) throws IOException {
            Path mark = checkout(cache).resolve(MARK);
            return Files.isRegularFile(mark)
                    ? Optional.of(Files.readString(mark).strip())
                    : Optional.empty();
        }

        /** The module's folder in {@link #checkout}. */
        public Path folder(Path cache) {
            Path checkout = checkout(cache);
            Path folder = path == null ? checkout : checkout.resolve(path);
            return otherPath == null || Files.isDirectory(folder) ? folder : checkout.resolve(otherPath);
        }

        /** Whether {@code text} is a full commit id, with SHA-1 or SHA-256. */
        public static boolean isCommit(String text) {
            return (text.length() == 40 || text.length() == 64)
                    && text.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
        }
    }
}
