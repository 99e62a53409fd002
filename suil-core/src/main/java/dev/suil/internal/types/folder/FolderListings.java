package dev.suil.internal.types.folder;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads a synced folder: the host's list of what suil copied, and the state of each path in that list or in the source. */
final class FolderListings extends PerKeySource<FolderListings.Key, FolderListings.Listing> {

    static final FolderListings INSTANCE = new FolderListings();

    /** The name in the list under which the host notes that the folder was purged. */
    static final String PURGED = "/";

    private static final int DIGEST = 64;

    /** So many digits of a digest tell the host which files a diff may need. */
    private static final int HINT = 8;

    /** The answer grows with the folder, which the question does not show. */
    private static final int ALLOWANCE = 128 << 20;

    private FolderListings() {
        super("synced folder");
    }

    /**
     * @param source empty to ask only for {@link Listing#filling}
     * @param whole whether to list the entries of others too
     */
    record Key(String path, SourceTree source, boolean whole) implements PathKey, Trees.Filled {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that
                    && path.equals(that.path)
                    && source.equals(that.source)
                    && whole == that.whole;
        }

        @Override
        public int hashCode() {
            return path.hashCode() + source.hashCode();
        }

        @Override
        public String toString() {
            return source.entries().isEmpty() ? path + "/" : path;
        }
    }

    /**
     * What is at a path.
     *
     * @param kind as in the host's list: {@code folder}, the digest of a file, or the size and time of a link. Empty if
     *     it could not be read
     * @param target empty unless the source has a link there too
     */
    record Found(Type type, int mode, long uid, long gid, String kind, String target) {}

    /**
     * All names are relative to the folder.
     *
     * @param filling {@code empty}, {@code synced} if the host has a list, or else no text
     * @param listed the kind of each path when suil copied it
     * @param entries whether each is a folder. It has all of them for a {@link Key#whole} folder, and otherwise those
     *     below a folder that has to give way to a file
     * @param contents those of the changed files, if they are few and small
     * @param outdated whether an earlier step gives the folder other content
     */
    record Listing(
            String filling,
            Map<String, String> listed,
            Map<String, Found> found,
            Map<String, Boolean> entries,
            Map<String, Bytes> contents,
            boolean outdated) {

        static final Listing NONE = new Listing("", Map.of(), Map.of(), Map.of(), Map.of(), false);
    }

    /** The question that needs no look at the files. */
    static Fact<Key, Listing> filling(String path) {
        return new Fact<>(INSTANCE, new Key(path, SourceTree.EMPTY, false));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script =
                new StringBuilder(OtherUsers.ENTER).append(Bundled.script(FolderListings.class, "folder-listing.sh"));
        for (Key key : keys) {
            script.append(
                    key.source().entries().isEmpty()
                            ? "suil_filling " + Sh.quote(key.path())
                            : "suil_listing " + Sh.quote(key.path()) + " " + key.whole() + " " + wanted(key.source()));
            script.append("\necho end\n");
        }
        return StateFolder.reading(script.toString());
    }

    private static String wanted(SourceTree source) {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, SourceTree.Entry> named : source.entries().entrySet()) {
            SourceTree.Entry one = named.getValue();
            if (one.type() == Type.FILE) {
                lines.append(one.content().sha256(), 0, HINT);
            } else {
                lines.append(one.isFolder() ? "folder" : "link");
            }
            lines.append("  ./").append(RawNames.inLine(named.getKey())).append('\n');
        }
        return Sh.quote(lines.toString());
    }

    @Override
    public int allowance(List<Key> keys) {
        return ALLOWANCE;
    }

    @Override
    protected Listing read(AnswerReader answer, Key key) {
        try {
            return new Parser(answer).listing();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw answer.wrong();
        }
    }

    @Override
    public Optional<Listing> unknown(Listing last) {
        return Optional.of(new Listing("", Map.of(), Map.of(), Map.of(), Map.of(), true));
    }

    @Override
    public boolean isKnown(Listing listing) {
        return !listing.outdated();
    }

    @Override
    public Object shown(Listing listing) {
        return Map.of("copied", listing.listed().size());
    }

    private static final class Parser {
        private final AnswerReader answer;
        private final Map<String, String> listed = new HashMap<>();
        private final Map<String, Found> found = new HashMap<>();
        private final Map<String, Boolean> entries = new TreeMap<>();
        private final Map<String, Bytes> contents = new HashMap<>();
        private String filling = "";

        /** The last name that had a line break. BusyBox prints it as it is, and other programs escape it. */
        private final Map<String, String> byFirstLine = new HashMap<>();

        Parser(AnswerReader answer) {
            this.answer = answer;
        }

        Listing listing() {
            for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
                int space = line.indexOf(' ');
                if (space >= DIGEST) {
                    digest(line, space);
                } else if (space > 0 && line.startsWith("  ", space)) {
                    state(line, space);
                } else if (space > 0) {
                    tagged(line.substring(0, space), line.substring(space + 1));
                }
            }
            return new Listing(filling, listed, found, entries, contents, false);
        }

        private void tagged(String tag, String rest) {
            switch (tag) {
                case "is" -> filling = rest;
                case "listed" -> {
                    int space = rest.indexOf(' ');
                    String name = rest.substring(space + 2);
                    listed.put(name(RawNames.ofLine(name)), rest.substring(0, space));
                }
                case "folders", "files" -> {
                    for (String name : parts(rest)) {
                        entries.put(name(name), tag.equals("folders"));
                    }
                }
                case "links" -> {
                    List<String> parts = parts(rest);
                    for (int at = 0; at < parts.size(); at += 2) {
                        String target = RawNames.decode(parts.get(at + 1));
                        found.computeIfPresent(
                                name(parts.get(at)),
                                (name, is) -> new Found(is.type(), is.mode(), is.uid(), is.gid(), is.kind(), target));
                    }
                }
                case "content" -> {
                    String[] parts = bytes(rest).split("\0", 2);
                    contents.put(name(parts[0]), Bytes.of(parts[1].getBytes(StandardCharsets.ISO_8859_1)));
                }
                default -> throw answer.wrong();
            }
        }

        private void state(String first, int space) {
            String line = first;
            while (!line.endsWith("//")) {
                line = String.join("\n", line, answer.next());
            }
            String name = line.substring(space + 2, line.length() - 2);
            if (name.indexOf('\n') >= 0) {
                byFirstLine.put(first.substring(space + 2), name);
            }
            int uid = line.indexOf(':') + 1;
            int gid = line.indexOf(':', uid) + 1;
            int size = line.indexOf(':', gid) + 1;
            int raw = Integer.parseInt(line, 0, uid - 1, 16);
            Type type = Type.ofMode(raw);
            String kind =
                    type == Type.DIRECTORY ? "folder" : type == Type.LINK ? "link-" + line.substring(size, space) : "";
            found.put(
                    name(name),
                    new Found(
                            type,
                            raw & 07777,
                            Long.parseLong(line, uid, gid - 1, 10),
                            Long.parseLong(line, gid, size - 1, 10),
                            kind,
                            ""));
        }

        private void digest(String line, int space) {
            String name = line.substring(space + 2);
            if (line.startsWith("\\")) {
                name = name.translateEscapes();
            } else if (byFirstLine.containsKey(name) && !isAwaited(name)) {
                while (!isAwaited(name)) {
                    name = String.join("\n", name, answer.next());
                }
            }
            name = name(name);
            Found is = found.get(name);
            if (is != null && is.type() == Type.FILE) {
                String same = listed.get(name);
                String digest = same != null && same.length() == DIGEST && line.startsWith(same, space - DIGEST)
                        ? same
                        : line.substring(space - DIGEST, space);
                found.put(name, new Found(Type.FILE, is.mode(), is.uid(), is.gid(), digest, ""));
            }
        }

        private boolean isAwaited(String name) {
            @Nullable Found is = found.get(name(name));
            return is != null && is.type() == Type.FILE && is.kind().isEmpty();
        }

        /** The host is not trusted, and these names are removed. */
        private String name(String bytes) {
            if (!bytes.startsWith("./") || bytes.contains("/../") || bytes.endsWith("/..")) {
                throw answer.wrong();
            }
            return RawNames.decode(bytes.substring(2));
        }

        private static List<String> parts(String base64) {
            return base64.isEmpty() ? List.of() : List.of(bytes(base64).split("\0", 0));
        }

        private static String bytes(String base64) {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
        }
    }
}
