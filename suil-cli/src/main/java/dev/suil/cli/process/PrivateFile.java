package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file with mode 0600 in its own folder with mode 0700, in memory if the system allows it. When this object is closed
 * or the process ends, the folder is deleted with its content, such as copies that an editor made. The folder's name
 * contains the process id, so that {@link #leftovers} finds the files left by killed processes.
 */
public final class PrivateFile implements AutoCloseable {

    private static final String PREFIX = "suil-edit-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{1,18})-.*");

    private final Path folder;
    private final Path path;
    private final ShutdownHook hook;
    private volatile boolean kept;

    private PrivateFile(Path folder, Path path) {
        this.folder = folder;
        this.path = path;
        this.hook = new ShutdownHook(this::remove);
    }

    /**
     * Creates the file.
     *
     * @param env the environment, which can set the folder for temporary files
     * @param name the file's name, from which the editor detects the file type
     */
    public static PrivateFile create(Map<String, String> env, String name, byte[] content) throws IOException {
        Path folder = folder(env);
        PrivateFile file = new PrivateFile(folder, folder.resolve(name));

        boolean done = false;
        try {
            try (var channel = Files.newByteChannel(
                    file.path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode("rw-------"))) {
                channel.write(java.nio.ByteBuffer.wrap(content));
            }
            done = true;
            return file;
        } finally {
            if (!done) {
                file.close();
            }
        }
    }

    /** Creates a folder in the first writable temporary location. In-memory locations are tried first. */
    private static Path folder(Map<String, String> env) throws IOException {
        String prefix = PREFIX + ProcessHandle.current().pid() + "-";
        IOException last = new IOException(Messages.text("PrivateFile.noTemporaryFolder"));
        for (Path place : places(env)) {
            try {
                return Files.createTempDirectory(place, prefix, mode("rwx------"));
            } catch (IOException e) {
                last = e; // it does not exist, or belongs to another user
            }
        }
        throw last;
    }

    private static List<Path> places(Map<String, String> env) {
        String runtime = env.getOrDefault("XDG_RUNTIME_DIR", "");
        Path disk = Path.of(System.getProperty("java.io.tmpdir"));
        return runtime.startsWith("/")
                ? List.of(Path.of(runtime), Path.of("/dev/shm"), disk)
                : List.of(Path.of("/dev/shm"), disk);
    }

    /** Files that this user edited and that still exist, because suil was killed or could not save them. */
    public static List<Path> leftovers(Map<String, String> env) {
        List<Path> found = new ArrayList<>();
        for (Path place : places(env)) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(place, PREFIX + "*")) {
                for (Path folder : folders) {
                    if (isLeftover(folder)) {
                        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                            files.forEach(found::add);
                        }
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                continue; // it does not exist, or belongs to another user
            }
        }
        return found;
    }

    /** Whether the folder belongs to this user, and the process that created it has ended. */
    private static boolean isLeftover(Path folder) throws IOException {
        Matcher name = NAME.matcher(String.valueOf(folder.getFileName()));
        UserPrincipal user = folder.getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(System.getProperty("user.name"));
        return name.matches()
                && Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user)
                && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    public Path path() {
        return path;
    }

    /** The current content. An editor may have replaced the file. */
    public byte[] read() throws IOException {
        return Files.readAllBytes(path);
    }

    /** Replaces the content. */
    public void write(byte[] content) throws IOException {
        Files.write(path, content);
    }

    /** Keeps the file when this object is closed. */
    public void keep() {
        kept = true;
    }

    @Override
    public void close() {
        remove();
        hook.close();
    }

    private void remove() {
        if (!kept) {
            remove(folder);
        }
    }

    private static void remove(Path path) {
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                    entries.forEach(PrivateFile::remove);
                }
            }
            Files.deleteIfExists(path);
        } catch (IOException e) {
            return; // an editor may have deleted it at the same moment
        }
    }
}
