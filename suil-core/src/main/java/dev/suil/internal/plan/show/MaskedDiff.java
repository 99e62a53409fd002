package dev.suil.internal.plan.show;

import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Patch;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.PathNote;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a change that can be shown although its file has or had a secret. Only lines of a public rendering are
 * printed: of the new one, or of the last one that the host got. So an old secret cannot appear.
 */
final class MaskedDiff {
    private static final Pattern DIGEST = Pattern.compile("sha256:\\p{XDigit}{64}");
    private static final String HUNK = "@@";

    private final Set<String> declared;

    /** The text around the secrets of each line that has some, the longest first. */
    private final List<List<String>> aroundSecrets;

    /** The lines of the public rendering that the host got last. */
    private final Set<String> earlier;

    MaskedDiff(List<String> lines, List<String> earlier) {
        this.earlier = Set.copyOf(earlier);
        declared = Set.copyOf(lines);
        aroundSecrets = lines.stream()
                .map(line -> List.of(DIGEST.split(line, -1)))
                .filter(parts -> parts.size() > 1)
                .distinct()
                .sorted(Comparator.comparingInt(parts -> -String.join("", parts).length()))
                .toList();
    }

    /**
     * Returns null if no changed line can be shown.
     *
     * @param resource the public rendering
     * @param applied the start of the digest of the public rendering that the host got last, by the path of a file
     */
    static @Nullable String of(Resource resource, WholeContent change, Map<String, String> applied) {
        String diff = ContentDiff.whole(change);
        if (!diff.startsWith(HUNK)) {
            return null; // it has the size and the digest of the content
        }
        Resource own = BuiltInResource.innermost(resource);
        String path = own.id().name();
        List<String> earlier = FileResource.declaredContent(path, Stream.of(own))
                .map(open -> earlier(open, change, applied.get(path)))
                .orElse(List.of());
        return new MaskedDiff(lines(own), earlier).mask(diff);
    }

    /**
     * Rebuilds the last public rendering from the host's file, by putting the public form in place of each line with a
     * secret. Empty unless the result has the recorded digest, which proves that no secret and no edit by hand is in it.
     */
    private static List<String> earlier(Bytes open, WholeContent change, @Nullable String digest) {
        byte[] from = change.from();
        if (from == null || digest == null) {
            return List.of();
        }
        List<String> rest = exactLines(from);
        List<String> rebuilt = new ArrayList<>();
        for (AbstractDelta<String> secret : ContentDiff.patch(exactLines(change.to()), exactLines(open.toArray()))
                .map(Patch::getDeltas)
                .orElse(List.of())) {
            int at = Collections.indexOfSubList(rest, secret.getSource().getLines());
            if (at < 0) {
                return List.of(); // an old line may have the value that has just become a secret
            }
            rebuilt.addAll(rest.subList(0, at));
            rebuilt.addAll(secret.getTarget().getLines());
            rest = rest.subList(at + secret.getSource().size(), rest.size());
        }
        rebuilt.addAll(rest);
        Bytes text = Bytes.of(String.join("\n", rebuilt));
        return PathNote.digest(text.sha256()).equals(digest) ? split(text).toList() : List.of();
    }

    private static List<String> exactLines(byte[] content) {
        return List.of(new String(content, StandardCharsets.UTF_8).split("\n", -1));
    }

    /** The lines that an edit writes into a file that cannot be read yet; null for any other resource. */
    static @Nullable String ofUnread(Resource resource) {
        Bytes text = BuiltInResource.innermost(resource) instanceof EditResource edit ? edit.text() : null;
        return text == null || text.length() == 0
                ? null
                : split(text)
                        .map(line -> "+" + DIGEST.matcher(line).replaceAll(Redactor.MARK))
                        .collect(Collectors.joining("\n", HUNK + "\n", "\n"));
    }

    private static List<String> lines(Resource resource) {
        if (resource instanceof EditResource edit) {
            return Stream.concat(split(edit.text()), edit.markers().stream()).toList();
        }
        return split(resource instanceof FileResource file ? file.content() : null)
                .toList();
    }

    private static Stream<String> split(@Nullable Bytes text) {
        return text == null ? Stream.empty() : new String(text.toArray(), StandardCharsets.UTF_8).lines();
    }

    /** Line numbers go, and hidden lines in a row become one: both would tell the size of a secret. */
    @Nullable
    String mask(String diff) {
        StringBuilder text = new StringBuilder();
        String last = "";
        boolean telling = false;
        for (String line : diff.split("\r?\n", 0)) {
            if (line.startsWith("\\")) {
                continue;
            }
            boolean wasPublic = line.startsWith("-") && earlier.contains(line.substring(1));
            String shown = line.startsWith(HUNK) ? HUNK : wasPublic ? line : line.charAt(0) + shown(line.substring(1));
            boolean hidden = shown.substring(1).strip().equals(Redactor.MARK);
            telling |= !hidden && (shown.startsWith("+") || shown.startsWith("-"));
            text.append(hidden && shown.equals(last) ? "" : shown + "\n");
            last = shown;
        }
        boolean key = Stream.concat(declared.stream(), earlier.stream()).anyMatch(PlainSecretMask::hasPrivateKey);
        return telling ? PlainSecretMask.ofDiff(text.toString(), key) : null;
    }

    private String shown(String line) {
        return declared.contains(line)
                ? line
                : aroundSecrets.stream()
                        .filter(parts -> fits(parts, line))
                        .findFirst()
                        .map(parts -> String.join(Redactor.MARK, parts))
                        .orElse(Redactor.MARK);
    }

    private static boolean fits(List<String> parts, String line) {
        int end = 0;
        for (String part : parts) {
            int at = line.indexOf(part, end);
            if (at < 0) {
                return false;
            }
            end = at + part.length();
        }
        return line.startsWith(parts.get(0)) && line.endsWith(parts.get(parts.size() - 1));
    }
}
