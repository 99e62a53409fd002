package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Description("A tarball or ZIP archive that is downloaded and extracted into a directory. Other files in the"
        + " directory stay. The value is the path of the directory, which is created if necessary.")
record ArchiveType(
        String path,
        @Description(Fetched.URL) Optional<String> url,

        @Description("The archive, a file in the module's `files/`.")
        Optional<String> source,

        @Description("The digest of the archive: `sha256:` or `sha512:` and hex digits. Without it, an archive on the"
                + " node is unpacked again when it changes, and any other URL is downloaded once for each address.")
        Optional<String> checksum,

        @Description("tar, tar.gz, tar.xz, tar.bz2, tar.zst or zip. Default: from the end of the file name.")
        Optional<String> format,

        @Description("The number of leading folders to remove from the names in the archive. Default: 0.")
        Optional<Long> strip,

        @Description("The files and folders to unpack, as paths below the directory. `*` stands for any characters."
                + " Default: all.")
        Optional<List<String>> include,

        @Description("The files and folders to leave out, in the same form. Default: none.")
        Optional<List<String>> exclude,

        @Description("The owner of the unpacked files, by name or number. Default: root.")
        Optional<String> owner,

        @Description("The group of the unpacked files, by name or number. Default: root.")
        Optional<String> group,

        @Description("The mode of the unpacked files. Only folders and programs get its execute permission. Default:"
                + " as in the archive.")
        Optional<Mode> mode,

        @Description(
                "Remove the unchanged files of earlier archives that this one lacks. Default: with `strip`, or in a"
                        + " top-level folder that this one has too; the others are [leftovers](pruning.md).")
        Optional<Boolean> removeOld,

        @Description("A path. If it exists, nothing is unpacked, not even another archive. Default: none.")
        Optional<String> creates)
        implements ResourceType {

    private static final List<String> FORMATS = List.of("tar", "tar.gz", "tar.xz", "tar.bz2", "tar.zst", "zip");

    ArchiveType {
        path = Check.pathBelowRoot(path);
        if (url.isPresent() == source.isPresent()) {
            throw new BadResource(Messages.text("ArchiveType.missingSource"));
        } else if (strip.orElse(0L) < 0 || strip.orElse(0L) > 99) {
            throw new BadResource(Messages.text("ArchiveType.invalidStrip"));
        } else if (mode.isPresent() && !mode.get().text().matches("0[0-7]{3}")) {
            throw new BadResource(Messages.text("ArchiveType.invalidMode"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Optional<Fetched> fetched =
                url.map(from -> new Fetched(from, Fetched.checksum(checksum).orElse("")));
        Unpacking unpacking = new Unpacking(
                format(url.or(() -> source).orElse("")),
                strip.orElse(0L),
                names("include", include),
                names("exclude", exclude));
        Bytes bytes = source.map(files::moduleBytes).orElse(null);
        String digest = fetched.map(Fetched::checksum).orElseGet(() -> checksum(bytes));
        Attributes attributes = new OwnerFields(owner, group).attributes(mode);
        return List.of(new ArchiveResource(
                path,
                url.orElse(null),
                bytes,
                digest,
                attributes,
                unpacking,
                removeOld.orElse(null),
                null,
                null,
                null,
                creates.map(Check::path).orElse(null)));
    }

    private static List<String> names(String field, Optional<List<String>> names) {
        List<String> paths = Check.noNul(names.orElse(List.of()));
        if (!paths.stream().allMatch(name -> name.matches("[^/].*"))) {
            throw new BadResource(Messages.text("ArchiveType.invalidPath", field));
        }
        return paths.stream().map(name -> name.replaceFirst("/+$", "")).toList();
    }

    private String checksum(@Nullable Bytes bytes) {
        String is = bytes == null ? "" : "sha256:" + bytes.sha256();
        String wanted = Fetched.checksum(checksum).orElse(is);
        if (wanted.startsWith("sha256:") && !wanted.equals(is)) {
            throw new BadResource(Messages.text("ArchiveType.checksumMismatch", is));
        }
        return wanted;
    }

    private String format(String name) {
        if (format.isPresent()) {
            return format.filter(FORMATS::contains)
                    .orElseThrow(() ->
                            new BadResource(Messages.text("ArchiveType.invalidFormat", String.join(", ", FORMATS))));
        }
        String plain = name.replaceFirst("[?#].*", "")
                .replaceFirst("[.]tgz$", ".tar.gz")
                .replaceFirst("[.]txz$", ".tar.xz")
                .replaceFirst("[.]tbz2?$", ".tar.bz2");
        return FORMATS.stream()
                .filter(known -> plain.endsWith("." + known))
                .findFirst()
                .orElseThrow(
                        () -> new BadResource(Messages.text("ArchiveType.unknownFormat", String.join(", ", FORMATS))));
    }
}
