package dev.suil.internal.workspace;

import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises file names that were meant for a YAML file, such as {@code a.YAML} or {@code a.yaml.txt}. */
public final class NearNames {

    private static final Pattern NEAR = Pattern.compile("(?is)(.+?)\\.(?:json|[yaml]{3,5})(?:[.\\s].*)?");

    /** The dot is missing, mistyped, or swapped with a letter beside it. */
    private static final Pattern WRONG_DOT = Pattern.compile("(?is)(.+?)(?:(?:,|\\.\\w)?ya?ml|y\\.a?ml)");

    /** What an editor or a browser adds to the ending by itself. */
    private static final Pattern ADDED = Pattern.compile("(?i)(?<=ml)(?:\\.txt|\\.ya?ml|\\s+)$");

    private static final String ASIDE = "bak|orig|rej|old|off|disabled|example|sample|dist";
    private static final Pattern PUT_ASIDE = Pattern.compile("(?is).*\\.(?:" + ASIDE + ")");
    private static final Pattern FOR_OLD_FILES =
            Pattern.compile("(?is)(?:.*[-_ ])?(?:" + ASIDE + "|archive|attic|retired|unused)[sd]?(?:[-_ ].*)?|x-.*");

    private static final Pattern COPY = Pattern.compile("(?i)(?<=.)[-_. ]+(?:bak|orig|old|copy)\\d*$");
    private static final Pattern DOCUMENT = Pattern.compile("(?is)readme.*|license.*|.*\\.md|recipients\\.txt");

    private NearNames() {}

    /** Whether suil reads layers with the ending of {@code name}. */
    public static boolean isLayer(String name) {
        return YamlFiles.isYaml(name) || name.endsWith(".json");
    }

    /** The {@code .yaml} name that {@code name} resembles, or that it has as a layer. Empty if there is none. */
    public static Optional<String> meant(String name) {
        if (isLayer(name)) {
            return Optional.of(name.substring(0, name.lastIndexOf('.')) + YamlFiles.YAML);
        }
        return Stream.of(WRONG_DOT, NEAR)
                .map(pattern -> pattern.matcher(name))
                .filter(Matcher::matches)
                .map(near -> near.group(1))
                .min(Comparator.comparingInt(String::length))
                .or(() -> Optional.of(name.substring(0, Math.max(0, name.lastIndexOf('.'))))
                        .filter(stem -> !stem.isEmpty() && isEnding(name.substring(stem.length()))))
                .map(stem -> stem + YamlFiles.YAML);
    }

    /** Whether {@code ending} is at most one edit from that of a YAML file. That of XML is not meant. */
    private static boolean isEnding(String ending) {
        String lower = ending.toLowerCase(Locale.ROOT);
        return Stream.of(YamlFiles.YAML, YamlFiles.YML)
                .anyMatch(right -> (lower.equals(right) || NameTypos.isOneEdit(lower, right))
                        && (lower.contains("y") || lower.endsWith("aml")));
    }

    /**
     * The {@code .yaml} name of a file whose ending is right, missing or a slip. Empty if the ending is another word, as in
     * {@code a.yaml.j2}.
     */
    public static Optional<String> corrected(String name) {
        String typed = ADDED.matcher(name).replaceFirst("");
        Optional<String> near = meant(typed);
        if (near.isEmpty()) {
            return Optional.of(name + YamlFiles.YAML).filter(any -> !isPutAside(name) && !isDocument(name));
        }
        String ending = typed.substring(near.get().length() - YamlFiles.YAML.length());
        return near.filter(any -> isEnding(ending) || ending.equalsIgnoreCase(".json"));
    }

    /** Whether the layer {@code meant} does not exist, or {@code path} is a second file for it. */
    public static boolean isMissing(WorkspaceFiles files, String meant, String path) {
        return !files.isLayer(meant)
                || !files.stored(meant).equals(path)
                        && YamlFiles.asYaml(path.toLowerCase(Locale.ROOT)).equalsIgnoreCase(meant);
    }

    /** Whether a word in the name of a folder or a key says that its content is not meant to be read. */
    public static boolean isForOldFiles(String name) {
        return FOR_OLD_FILES.matcher(name).matches();
    }

    /** The name of which {@code name} is a backup copy, as {@code main_old} is of {@code main}; empty for any other name. */
    public static Optional<String> original(String name) {
        Matcher copy = COPY.matcher(name);
        return copy.find() ? Optional.of(name.substring(0, copy.start())) : Optional.empty();
    }

    /** Whether the ending says that the file is not meant to be read, as {@code .bak} does. */
    public static boolean isPutAside(String name) {
        return PUT_ASIDE.matcher(name).matches();
    }

    /** Whether {@code name} is a file that belongs among the layers although it is none. */
    public static boolean isDocument(String name) {
        return DOCUMENT.matcher(name).matches();
    }

    /** A hint for the missing file {@code path}, if a file beside it has almost its name. */
    public static Optional<String> hint(WorkspaceFiles files, String path) {
        int slash = path.lastIndexOf('/');
        String wanted = path.substring(slash + 1);
        String folder = path.substring(0, Math.max(0, slash));
        return files.names(folder).stream()
                .filter(name -> !isLayer(name) && !isPutAside(name))
                .filter(name -> meant(name).orElse(name + YamlFiles.YAML).equalsIgnoreCase(wanted))
                .filter(name -> files.isFile(path.substring(0, slash + 1) + name))
                .findFirst()
                .map(name -> Messages.text("NearNames.rename", path.substring(0, slash + 1) + name, wanted));
    }
}
