package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads files, following links. A state's {@code target} is the resolved path. Links that another user can change are
 * refused.
 */
public final class FollowedFiles extends BuiltInSource<FileKey, FileState> {

    public static final FollowedFiles INSTANCE = new FollowedFiles();

    private FollowedFiles() {
        super("followed");
    }

    /** The fact for everything except the content of the file that {@code path} resolves to. */
    public static Fact<FileKey, FileState> attributes(String path) {
        return new Fact<>(INSTANCE, FileKey.attributes(path));
    }

    /** The fact for the file that {@code path} resolves to, with its digest but not its content. */
    public static Fact<FileKey, FileState> digest(String path) {
        return new Fact<>(INSTANCE, FilesSource.digest(path).key());
    }

    @Override
    public String script(List<FileKey> keys) {
        StringBuilder script = new StringBuilder(
                FilesSource.functions() + OtherUsers.FOLLOW + Bundled.script(FollowedFiles.class, "followed-files.sh"));
        for (FileKey key : keys) {
            script.append("suil_at ").append(Sh.quote(key.path())).append("\nsuil_states \"$at\"\n");
            if (key.digest()) {
                script.append(FilesSource.printDigests(List.of(key), "suil_sums", "\"$at\""));
            }
        }
        return script.append("echo end\n").toString();
    }

    @Override
    public Map<FileKey, FileState> parse(byte[] output, List<FileKey> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<FileKey, FileState> states = new LinkedHashMap<>();
        for (FileKey key : keys) {
            String at = answer.next();
            FilesSource.readStates(answer, List.of(key), states);
            if (key.digest()) {
                FilesSource.readDigests(answer, List.of(key), states);
            }
            states.computeIfPresent(
                    key, (same, state) -> state.refusal() == null ? followed(answer, at, state) : state);
        }
        answer.next("end");
        answer.end();
        return states;
    }

    private static FileState followed(AnswerReader answer, String at, FileState state) {
        String path;
        try {
            path = FilesSource.text(FilesSource.decode(at.substring(at.indexOf(' ') + 1)));
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
        if (at.startsWith("no ")) {
            return FileState.refused(path);
        } else if (!at.startsWith("at ") || !path.startsWith("/")) {
            throw answer.wrong();
        }
        return state.at(path);
    }

    @Override
    public Optional<FileState> unknown(FileState last) {
        return Optional.of(FileState.UNKNOWN);
    }

    @Override
    public boolean isKnown(FileState state) {
        return FilesSource.INSTANCE.isKnown(state);
    }

    @Override
    public Object shown(FileState state) {
        return FilesSource.INSTANCE.shown(state);
    }
}
