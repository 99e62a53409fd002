package dev.suil.internal.files;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder on any file system, as it is now. */
public final class DiskFolder implements FileTree {

    private static final int TYPE = 0xf000;
    private static final int REGULAR = 0x8000;
    private static final int DIRECTORY = 0x4000;
    private static final int LINK = 0xa000;
    private static final int EXECUTABLE = 0111;

    /** On a Mac, Git commits an accented letter as one character, and both forms open the file. Java 17 does the same. */
    private static final boolean MAC = System.getProperty("os.name", "").startsWith("Mac");

    private final Path root;
    private final boolean unix;

    public DiskFolder(Path root) {
        this.root = root;
        this.unix = isReal(root)
                && root.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Whether other programs can use {@code path}, which is not so in a ZIP file or in memory. */
    public static boolean isReal(Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault());
    }

    /** Whether every write shows in {@link FileEntry#changed}. Elsewhere that is a time which programs can set. */
    boolean showsEveryChange() {
        return unix;
    }

    /** @throws SuilException if Java's locale cannot write the name */
    private Path resolve(String path) {
        try {
            return root.resolve(path);
        } catch (InvalidPathException e) {
            if (path.chars().allMatch(c -> c < 128)) {
                throw e;
            }
            throw new SuilException(List.of(
                    Problem.of(ProblemCode.WORKSPACE_UNREADABLE, Origin.file(path), Messages.text("DiskFolder.locale"))
                            .withHint(Messages.text("DiskFolder.localeHint"))));
        }
    }

    @Override
    public FileEntry entry(String path) {
        Path file = resolve(path);
        try {
            FileEntry own = read(file, LinkOption.NOFOLLOW_LINKS);
            return own.link() == null ? own : followed(file, own);
        } catch (AccessDeniedException e) {
            return FileEntry.of(FileEntry.Kind.OTHER);
        } catch (IOException e) {
            return FileEntry.NONE;
        }
    }

    private FileEntry followed(Path file, FileEntry link) {
        FileEntry to;
        try {
            to = read(file);
        } catch (NoSuchFileException e) {
            to = FileEntry.NONE;
        } catch (IOException e) {
            to = FileEntry.of(FileEntry.Kind.OTHER);
        }
        return new FileEntry(
                to.kind(), to.size(), to.executable(), link.link(), to.key(), Math.max(to.changed(), link.changed()));
    }

    private FileEntry read(Path file, LinkOption... options) throws IOException {
        if (!unix) {
            BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class, options);
            int type = is.isSymbolicLink() ? LINK : is.isDirectory() ? DIRECTORY : is.isRegularFile() ? REGULAR : 0;
            return entry(
                    file,
                    type | (type == REGULAR && isExecutable(file) ? EXECUTABLE : 0),
                    is.size(),
                    is.fileKey(),
                    is.lastModifiedTime());
        }
        Map<String, Object> is = Files.readAttributes(file, "unix:mode,size,fileKey,ctime", options);
        return entry(
                file,
                (Integer) Objects.requireNonNull(is.get("mode")),
                (Long) Objects.requireNonNull(is.get("size")),
                is.get("fileKey"),
                (FileTime) Objects.requireNonNull(is.get("ctime")));
    }

    private static FileEntry entry(Path file, int mode, long size, @Nullable Object key, FileTime changed)
            throws IOException {
        int type = mode & TYPE;
        return new FileEntry(
                type == REGULAR
                        ? FileEntry.Kind.FILE
                        : type == DIRECTORY ? FileEntry.Kind.FOLDER : FileEntry.Kind.OTHER,
                size,
                type == REGULAR && (mode & EXECUTABLE) != 0,
                type == LINK ? Files.readSymbolicLink(file).toString() : null,
                key,
                changed.to(TimeUnit.NANOSECONDS));
    }

    /** Asks for the permissions, because a file system without them calls every file executable, or none. */
    private static boolean isExecutable(Path file) throws IOException {
        Set<String> views = file.getFileSystem().supportedFileAttributeViews();
        String view = views.contains("posix") ? "posix" : "zip";
        return views.contains(view)
                && Files.readAttributes(file, view + ":*").get("permissions") instanceof Set<?> permissions
                && permissions.contains(PosixFilePermission.OWNER_EXECUTE);
    }

    @Override
    public List<String> names(String folder) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(resolve(folder))) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (!TemporaryFiles.matches(name)) {
                    names.add(MAC && unix ? Normalizer.normalize(name, Normalizer.Form.NFC) : name);
                }
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
        names.sort(null);
        return List.copyOf(names);
    }

    /** Whether a folder has more than {@code limit} entries. Does not list all of a large one. */
    public boolean hasMore(String folder, int limit) {
        try (Stream<Path> entries = Files.list(resolve(folder))) {
            return entries.skip(limit).findAny().isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Optional<Bytes> content(String path, long limit) throws IOException {
        Path file = resolve(path);
        try (InputStream in = Files.newInputStream(file)) {
            int size = in.available();
            if (size <= limit) {
                byte[] first = new byte[size];
                int length = in.readNBytes(first, 0, size);
                int next = length < size ? -1 : in.read();
                if (next < 0) {
                    return Optional.of(Bytes.of(length < size ? Arrays.copyOf(first, length) : first));
                }
                // The file has grown in the meantime, or the system does not report its size.
                ByteArrayOutputStream all = new ByteArrayOutputStream();
                all.write(first);
                all.write(next);
                all.write(in.readNBytes((int) limit));
                if (all.size() <= limit) {
                    return Optional.of(Bytes.of(all.toByteArray()));
                }
            }
            return Optional.of(Bytes.ofFile(file));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return Optional.empty();
        } catch (IOException e) {
            // Systems have their own errors for a path below a file.
            if (e instanceof FileSystemException && !entry(path).exists()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public Optional<Path> location(String path) {
        return Optional.of(resolve(path));
    }

    @Override
    public Path target(String path) throws IOException {
        return resolve(path).toRealPath();
    }
}
