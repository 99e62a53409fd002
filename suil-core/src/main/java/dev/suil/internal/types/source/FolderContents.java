package dev.suil.internal.types.source;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares a folder with the list of suil's {@link OwnFiles}. */
public final class FolderContents extends BuiltInSource<FolderContents.Key, FolderContents.Content> {
    public static final FolderContents INSTANCE = new FolderContents();

    /** The host prints no more names than this. */
    static final int MOST = 100;

    private FolderContents() {
        super("folder content");
    }

    /**
     * @param last the file in the folder that names its version
     * @param deep whether to compare the content of the files, and not only their names
     */
    public record Key(String path, String last, boolean deep) {}

    /**
     * @param version {@code absent}, {@code empty}, or a digest of {@link Key#last}
     * @param listed whether the host has a list for the folder
     * @param others the paths that are not as suil wrote them
     */
    public record Content(String version, boolean listed, List<String> others) {
        static final Content ABSENT = new Content("absent", false, List.of());
        static final Content EMPTY = new Content("empty", false, List.of());
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(
                OtherUsers.ENTER + OwnFiles.FUNCTIONS + Bundled.script(FolderContents.class, "folder-contents.sh"));
        keys.forEach(key -> script.append(
                "suil_contents " + Sh.words(List.of(key.path(), key.last())) + " " + key.deep() + " || exit 1\n"));
        return StateFolder.reading(script.toString());
    }

    @Override
    public Map<Key, Content> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<Key, Content> contents = new LinkedHashMap<>();
        keys.forEach(key -> contents.put(key, content(key.path(), answer)));
        answer.end();
        return contents;
    }

    private static Content content(String path, AnswerReader answer) {
        String version = answer.next();
        if (version.matches("absent|empty")) {
            return new Content(version, false, List.of());
        } else if (!version.matches("[0-9a-f]{32}")) {
            throw answer.wrong();
        }
        List<String> others = new ArrayList<>();
        String line = answer.next();
        for (; !line.matches("end|unlisted"); line = answer.next()) {
            others.add(path + "/" + line.replaceFirst("^\\S+  (\\./)?", ""));
        }
        return new Content(version, line.equals("end"), others.stream().sorted().toList());
    }

    @Override
    public Object shown(Content content) {
        return content.version();
    }
}
