package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.contract.Needs;
import dev.suil.resource.Need;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How an archive is unpacked, and which files are extracted.
 *
 * @param format {@code tar}, {@code tar.gz}, {@code tar.xz}, {@code tar.bz2}, {@code tar.zst} or {@code zip}
 * @param strip the number of leading folders to remove from the names in the archive
 * @param include the files and folders to unpack, without the leading folders, as {@code find} patterns; empty for all
 * @param exclude the files and folders to leave out, in the same form
 */
public record Unpacking(String format, long strip, List<String> include, List<String> exclude) {

    public Unpacking {
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
    }

    List<Need> needs() {
        return (format.equals("zip") ? Stream.of("unzip") : Stream.of(program(), "tar"))
                .filter(program -> !program.equals("cat"))
                .map(Needs::program)
                .toList();
    }

    /** The options, one per line. If they change, the archive must be unpacked again. */
    String choices() {
        StringBuilder lines = new StringBuilder(strip == 0 ? "" : "strip " + strip + "\n");
        include.forEach(name -> lines.append("include ").append(name).append('\n'));
        exclude.forEach(name -> lines.append("exclude ").append(name).append('\n'));
        return lines.toString();
    }

    /**
     * Script lines that unpack the file {@code archive} into the folder {@code new}, and remove it.
     *
     * @param large whether a copy of the archive is worth avoiding
     */
    String script(boolean large) {
        String unpack = format.equals("zip") ? Bundled.script(Unpacking.class, "unzip.sh") : tar(large);
        return "strip=" + strip + "\n" + unpack + included() + excluded();
    }

    private String tar(boolean large) {
        boolean plain = program().equals("cat");
        return (plain && large ? "mv archive tar" : program() + (plain ? "" : " -dc") + " < archive > tar")
                + "\nrm -f archive\n"
                + "tar -x -o --no-same-permissions" + (strip == 0 ? "" : " --strip-components=" + strip)
                + " -f tar -C new\nrm -f tar\n";
    }

    private String program() {
        return switch (format) {
            case "tar.gz" -> "gzip";
            case "tar.xz" -> "xz";
            case "tar.bz2" -> "bzip2";
            case "tar.zst" -> "zstd";
            default -> "cat";
        };
    }

    /** Fails if an included name is not in the archive. Otherwise it would be silently ignored. */
    private String included() {
        if (include.isEmpty()) {
            return "";
        }
        String included = paths(include.stream()
                .flatMap(name -> List.of(name, name + "/*").stream())
                .toList());
        return "(\n  cd new\n  for name in " + Sh.words(include) + """
                ; do
                    [ -n "$(find . -path "./$name")" ] || suil_fail "the archive has no $name"
                  done
                  find . ! -type d ! %1$s -exec rm -f {} +
                  find . -depth -mindepth 1 -type d ! %1$s -exec rmdir {} + 2>/dev/null || :
                )
                """.formatted(included);
    }

    private String excluded() {
        return exclude.isEmpty() ? "" : "(cd new; find . " + paths(exclude) + " -prune -exec rm -rf {} +)\n";
    }

    /** The {@code find} test that matches any of these names. */
    private static String paths(List<String> names) {
        return names.stream()
                .map(name -> "-path " + Sh.quote("./" + name))
                .collect(Collectors.joining(" -o ", "'(' ", " ')'"));
    }
}
