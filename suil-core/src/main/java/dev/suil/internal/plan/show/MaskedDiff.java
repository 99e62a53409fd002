package dev.suil.internal.plan.show;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a change that can be shown although its file has or had a secret. Only lines of the public rendering are
 * printed. Nothing is copied from the host or from the private rendering, so an old secret cannot appear.
 */
final class MaskedDiff {
    private static final Pattern DIGEST = Pattern.compile("sha256:\\p{XDigit}{64}");
    private static final String HUNK = "@@";

    private final Set<String> declared;

    /** The text around the secrets of each line that has some, the longest first. */
    private final List<List<String>> aroundSecrets;

    MaskedDiff(List<String> lines) {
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
     */
    static @Nullable String of(Resource resource, WholeContent change) {
        String diff = ContentDiff.whole(change);
        // Any other answer has the size and the digest of the content.
        return diff.startsWith(HUNK) ? new MaskedDiff(lines(BuiltInResource.innermost(resource))).mask(diff) : null;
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
            String shown = line.startsWith(HUNK) ? HUNK : line.charAt(0) + shown(line.substring(1));
            boolean hidden = shown.substring(1).strip().equals(Redactor.MARK);
            telling |= !hidden && (shown.startsWith("+") || shown.startsWith("-"));
            text.append(hidden && shown.equals(last) ? "" : shown + "\n");
            last = shown;
        }
        boolean key = declared.stream().anyMatch(PlainSecretMask::hasPrivateKey);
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
