package dev.suil.internal.types.paths;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of paths: type, mode, owner, group, size, digest, and the content if it differs from the desired
 * content. A path through a link that another user can change is refused, as for writing. Otherwise a diff could show
 * one of root's private files.
 *
 * <p>One {@code stat} and one {@code sha256sum} read up to 200 paths. Their answers are matched by order, not by
 * name: a name may contain a line break, and {@code sha256sum} escapes some names. The script first prints the numbers
 * of the existing paths, and the answers follow in that order.
 */
public final class FilesSource extends BuiltInSource<FileKey, FileState> {

    public static final FilesSource INSTANCE = new FilesSource();

    /** The largest content that is sent, in bytes. */
    public static final int CONTENT_LIMIT = 256 * 1024;

    /** The total limit in bytes for the content in one answer, which has a maximum size. */
    private static final int ANSWER_LIMIT = 8 << 20;

    private static final int CHUNK = 200;

    private static final Pattern HEX = Pattern.compile("[0-9a-f]+");

    /** Stands for a file whose content is needed, and did not fit into the answer. */
    private static final FileState LEFT_OUT = FileState.refused(Messages.text("FilesSource.leftOut"));

    private FilesSource() {
        super("file");
    }

    /** The fact for everything except the content of {@code path}. */
    public static Fact<FileKey, FileState> attributes(String path) {
        return new Fact<>(INSTANCE, FileKey.attributes(path));
    }

    /** The fact for {@code path} with its content. The content is not sent if its digest is {@code known}. */
    public static Fact<FileKey, FileState> content(String path, @Nullable String known) {
        return new Fact<>(INSTANCE, FileKey.content(path, known));
    }

    /** The fact for {@code path} with the digest of its content, which is not sent. */
    public static Fact<FileKey, FileState> digest(String path) {
        return content(path, "*");
    }

    /**
     * Predicts the missing paths after a package is installed. They become unknown, since the package may create any of
     * them. A resource that wants such a path to be absent then checks it on the node.
     */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (facts.get(fact) instanceof FileState state && !state.exists()) {
                unsettled.put(fact, FileState.UNKNOWN);
            }
        }
        return unsettled;
    }

    /** Predicts the facts for {@code path} after it gets {@code state}. */
    public static Map<Fact<?, ?>, Object> predict(String path, FileState state) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Map.of(attributes(path), state, content(path, null), state));
        if (state.type() != Type.LINK) {
            predicted.put(FollowedFiles.attributes(path), state);
            predicted.put(FollowedFiles.digest(path), state);
        }
        return predicted;
    }

    /** Whether an earlier answer is enough for any fact. A read leaves out content that it expects to be right. */
    public static boolean answers(@Nullable Object answer, Fact<?, ?> fact) {
        return fact.key() instanceof FileKey key && answer instanceof FileState file
                ? key.isAnsweredBy(file) && !LEFT_OUT.equals(file)
                : answer != null;
    }

    /** The facts to ask again, because the answer had no room for them. None if it has left out all, which would never end. */
    public static Set<Fact<?, ?>> leftOut(Set<Fact<?, ?>> asked, Map<Fact<?, ?>, Object> answers) {
        Set<Fact<?, ?>> rest = asked.stream()
                .filter(fact -> LEFT_OUT.equals(answers.get(fact)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return rest.size() < asked.size() ? rest : Set.of();
    }

    /** The known facts for {@code path}, each changed by {@code change}. */
    public static Map<Fact<?, ?>, Object> known(String path, Facts facts, UnaryOperator<FileState> change) {
        return facts.known(List.of(attributes(path), content(path, null)), change);
    }

    /** The paths that were read through a link above them. */
    public static Set<String> linked(Facts facts) {
        Set<String> linked = new HashSet<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (fact.key() instanceof FileKey key && facts.get(fact) instanceof FileState is && is.real() != null) {
                linked.add(key.path());
            }
        }
        return linked;
    }

    /** The known facts for paths under {@code path}, except facts that follow links. */
    public static Set<Fact<FileKey, FileState>> below(String path, Facts facts) {
        return facts.from(INSTANCE, path + "/");
    }

    @Override
    public String script(List<FileKey> keys) {
        StringBuilder script = new StringBuilder(functions()).append(ways(folders(keys)));
        for (List<FileKey> chunk : chunks(keys)) {
            script.append("suil_states ").append(paths(chunk)).append('\n');
        }
        for (List<FileKey> chunk : digests(keys)) {
            script.append(printDigests(chunk, isOdd(chunk.get(0)) ? "suil_sums" : "sha256sum", paths(chunk)));
        }
        return script.append("echo end\n").toString();
    }

    /**
     * Script lines that print the digests of {@code keys}, and the content that must be sent.
     *
     * @param program the function {@code suil_sums}, or {@code sha256sum}, which cannot print every name
     * @param paths the paths of the keys, as shell words
     */
    static String printDigests(List<FileKey> keys, String program, String paths) {
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < keys.size(); i++) {
            script.append(" known")
                    .append(i)
                    .append('=')
                    .append(Sh.quote(Objects.requireNonNullElse(keys.get(i).known(), "")));
        }
        return script + "\nsuil_digests " + program + " " + paths + "\n";
    }

    /** The parent folders of the paths in {@code keys}. */
    private static List<String> folders(List<FileKey> keys) {
        return keys.stream().map(key -> parent(key.path())).distinct().toList();
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    /**
     * Checks the path to each folder for links that other users can change. Skips the check if only root can write to
     * the folders and their parents.
     */
    private static String ways(List<String> folders) {
        Set<String> all = new TreeSet<>(List.of("/"));
        for (String folder : folders) {
            for (String above = folder; all.add(above); above = parent(above)) {}
        }
        return "[ -O / ] && [ -z \"$(find " + Sh.words(List.copyOf(all))
                + " -prune '(' ! -type d -o ! -user 0 -o -perm -020 -o -perm -002 ')' 2>/dev/null)\" ] || suil_ways "
                + Sh.words(folders) + "\n";
    }

    @Override
    public Map<FileKey, FileState> parse(byte[] output, List<FileKey> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        List<String> folders = folders(keys);
        Map<String, FileState> refused = new HashMap<>();
        Map<String, String> real = new HashMap<>();
        while (String.valueOf(answer.peek()).matches("(refused|real) .*")) {
            refused.putAll(readRefused(answer, "refused ", folders));
            real.putAll(readTexts(answer, "real ", folders));
        }
        Map<FileKey, FileState> states = new LinkedHashMap<>();
        for (List<FileKey> chunk : chunks(keys)) {
            readStates(answer, chunk, states);
        }
        for (List<FileKey> chunk : digests(keys)) {
            readDigests(answer, chunk, states);
        }
        answer.next("end");
        answer.end();
        states.replaceAll((key, state) -> {
            String folder = real.get(parent(key.path()));
            return folder == null
                    ? state
                    : state.withReal(folder + key.path().substring(key.path().lastIndexOf('/')));
        });
        states.replaceAll((key, state) -> refused.getOrDefault(parent(key.path()), state));
        return states;
    }

    private static <T> Map<T, FileState> readRefused(AnswerReader answer, String word, List<T> asked) {
        Map<T, FileState> refused = new HashMap<>();
        readTexts(answer, word, asked).forEach((one, why) -> refused.put(one, FileState.refused(why)));
        return refused;
    }

    private static <T> Map<T, String> readTexts(AnswerReader answer, String word, List<T> asked) {
        Map<T, String> texts = new HashMap<>();
        for (String line = answer.peek(); line != null && line.startsWith(word); line = answer.peek()) {
            String[] part = answer.next().split(" ", -1);
            try {
                texts.put(asked.get(Integer.parseInt(part[1])), text(decode(part[2])));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw answer.wrong();
            }
        }
        return texts;
    }

    @Override
    public Optional<FileState> unknown(FileState last) {
        return Optional.of(FileState.UNKNOWN);
    }

    @Override
    public boolean isKnown(FileState state) {
        return state.type() != Type.UNKNOWN;
    }

    @Override
    public Object shown(FileState state) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("type", state.type().toString());
        if (state.exists() && isKnown(state)) {
            shown.put("mode", state.modeText());
            shown.put("owner", state.owner().shown());
            shown.put("group", state.group().shown());
        }
        if (state.type() == Type.FILE) {
            shown.put("size", state.size());
        }
        if (state.sha256() != null) {
            shown.put("sha256", state.sha256());
        }
        if (state.type() == Type.LINK && state.target() != null) {
            shown.put("target", state.target());
        }
        return shown;
    }

    static void readStates(AnswerReader answer, List<FileKey> chunk, Map<FileKey, FileState> states) {
        chunk.forEach(key -> states.put(key, FileState.ABSENT));
        List<FileKey> there = numbered(answer, answer.next("there"), chunk);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < there.size(); i++) {
            String line = answer.next();
            if (line.equals("again")) {
                lines.clear();
                i = -1;
            } else {
                lines.add(line);
            }
            // stat may print all answers and still fail, because a path was replaced in the meantime.
            if (i == there.size() - 1 && "again".equals(answer.peek())) {
                answer.next();
                lines.clear();
                i = -1;
            }
        }
        for (int i = 0; i < there.size(); i++) {
            if (!lines.get(i).equals("gone")) {
                states.put(there.get(i), state(answer, lines.get(i)));
            }
        }
    }

    private static FileState state(AnswerReader answer, String line) {
        String[] part = line.split(":", -1);
        if (part.length != 6) {
            throw answer.wrong();
        }
        try {
            int raw = Integer.parseInt(part[0], 16);
            Type type = Type.ofMode(raw);
            Ident owner = ident(part[4], part[1]);
            Ident group = ident(part[5], part[2]);
            String target = type == Type.LINK ? text(decode(answer.next("link "))) : null;
            return new FileState(
                    type, raw & 07777, owner, group, Long.parseLong(part[3]), null, null, withoutBreak(target));
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
    }

    static void readDigests(AnswerReader answer, List<FileKey> chunk, Map<FileKey, FileState> states) {
        states.putAll(readRefused(answer, "unreadable ", chunk));
        List<FileKey> files = numbered(answer, answer.next("files"), chunk);
        Map<FileKey, String> sums = new HashMap<>();
        for (FileKey key : files) {
            String sum = answer.next();
            FileState state = states.get(key);
            if (!isDigest(sum, key) || state == null || state.type() != Type.FILE) {
                throw answer.wrong();
            }
            sums.put(key, sum);
        }
        Map<FileKey, Bytes> contents = readContents(answer, chunk);
        // If files changed while they were read, a part may belong to its neighbour.
        contents.entrySet().removeIf(part -> !part.getValue().sha256().equals(sums.get(part.getKey())));
        Map<FileKey, FileState> refused = readRefused(answer, "refused ", chunk);
        for (String line = answer.peek(); line != null && line.startsWith("content "); line = answer.peek()) {
            String[] words = answer.next().split(" ", -1);
            try {
                contents.put(chunk.get(Integer.parseInt(words[1])), Bytes.of(decode(words[2])));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw answer.wrong();
            }
            refused.putAll(readRefused(answer, "refused ", chunk));
        }
        sums.forEach((key, sum) -> states.computeIfPresent(
                key,
                (same, is) -> new FileState(
                        is.type(), is.mode(), is.owner(), is.group(), is.size(), sum, contents.get(key), null)));
        states.putAll(refused);
        for (String line = answer.peek(); line != null && line.startsWith("later "); line = answer.peek()) {
            for (FileKey key : numbered(answer, answer.next("later"), chunk)) {
                // With a known digest, the content is only for a diff.
                states.computeIfPresent(
                        key, (same, is) -> key.known() == null && is.size() <= CONTENT_LIMIT ? LEFT_OUT : is);
            }
        }
    }

    private static boolean isDigest(String text, FileKey key) {
        return text.length() == 64
                && (text.equals(key.known()) || HEX.matcher(text).matches());
    }

    /** Reads lines with the number and size of several files, and then all their bytes. */
    private static Map<FileKey, Bytes> readContents(AnswerReader answer, List<FileKey> chunk) {
        Map<FileKey, Bytes> contents = new HashMap<>();
        for (String line = answer.peek(); line != null && line.startsWith("contents "); line = answer.peek()) {
            String[] words = answer.next("contents ").replace(':', ' ').split(" ", -1);
            try {
                byte[] all = decode(words[words.length - 1]);
                for (int i = 0, at = 0; i < words.length - 1; i += 2) {
                    int end = at + Integer.parseInt(words[i + 1]);
                    Bytes part = Bytes.of(Arrays.copyOfRange(all, at, Math.min(end, all.length)));
                    contents.put(chunk.get(Integer.parseInt(words[i])), part);
                    at = end;
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw answer.wrong();
            }
        }
        return contents;
    }

    private static List<FileKey> numbered(AnswerReader answer, String numbers, List<FileKey> chunk) {
        List<FileKey> keys = new ArrayList<>();
        try {
            for (String number :
                    numbers.isEmpty() ? new String[0] : numbers.substring(1).split(" ")) {
                keys.add(chunk.get(Integer.parseInt(number)));
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw answer.wrong();
        }
        return keys;
    }

    private static Ident ident(String name, String id) {
        return new Ident(name.equals("UNKNOWN") ? null : name, Long.valueOf(id));
    }

    static byte[] decode(String base64) {
        return Base64.getDecoder().decode(base64);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Removes the newline that {@code readlink} prints. */
    private static @Nullable String withoutBreak(@Nullable String target) {
        return target != null && target.endsWith("\n") ? target.substring(0, target.length() - 1) : target;
    }

    private static String paths(List<FileKey> chunk) {
        return Sh.words(chunk.stream().map(FileKey::path).toList());
    }

    /** The keys that need a digest: first those with names that sha256sum prints unchanged, then the others. */
    private static List<List<FileKey>> digests(List<FileKey> keys) {
        Map<Boolean, List<FileKey>> byOdd = new HashMap<>(
                keys.stream().filter(FileKey::digest).collect(Collectors.partitioningBy(FilesSource::isOdd)));
        List<List<FileKey>> chunks = new ArrayList<>(chunks(byOdd.getOrDefault(false, List.of())));
        chunks.addAll(chunks(byOdd.getOrDefault(true, List.of())));
        return chunks;
    }

    private static boolean isOdd(FileKey key) {
        return key.path().chars().anyMatch(c -> c == '\\' || c < ' ');
    }

    private static List<List<FileKey>> chunks(List<FileKey> keys) {
        List<List<FileKey>> chunks = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += CHUNK) {
            chunks.add(keys.subList(from, Math.min(keys.size(), from + CHUNK)));
        }
        return chunks;
    }

    static String functions() {
        return OtherUsers.ENTER + "content_limit=" + CONTENT_LIMIT + " left=" + ANSWER_LIMIT + "\n"
                + Bundled.script(FilesSource.class, "files.sh");
    }

    @Override
    public List<AccessChange> access(FileKey key, FileState before, FileState after) {
        return key.digest() ? LineAccess.between(key.path(), before, after) : List.of();
    }
}
