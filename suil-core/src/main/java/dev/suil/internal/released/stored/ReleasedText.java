package dev.suil.internal.released.stored;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * suil's own scripts and messages as releases had them. A stored digest covers these in place of today's, so today's can
 * be edited. The archives in {@code /dev/suil/released} never change.
 */
public final class ReleasedText {
    /** Text is found as it is, and inside one or two shell quotes. */
    private static final int QUOTE_DEPTHS = 3;

    private static final String FOLDER = "/dev/suil/released/";
    private static final String OLDER_SCRIPTS = "scripts-0.2.0.zip";
    private static final Map<String, Map<String, String>> ARCHIVES = new ConcurrentHashMap<>();
    private static final Map<String, String> MODULE_SCRIPTS = new ConcurrentHashMap<>();
    private static final Pattern WROTE_VARIABLES =
            Pattern.compile("suil_wrote_module=[\\w.-]+ suil_wrote_comments=\"[\\w #|,.:;()/-]*\"\n");
    private static final Map<String, String> DIGESTED =
            properties(Bundled.text(ReleasedText.class, FOLDER + "digested.properties"));

    private ReleasedText() {}

    /** The form of {@code text} that a host's digests cover. It has the scripts of 0.3.0, and none that came later. */
    static String stable(String text) {
        return withScripts("scripts-0.3.0.zip", text);
    }

    /** The form of {@code text} that the digests of 0.2.0 cover. */
    public static String older(String text) {
        return withScripts(OLDER_SCRIPTS, text);
    }

    /** A script of 0.2.0, as it was sent. */
    public static String olderScript(String name) {
        return Bundled.sent(name, Objects.requireNonNull(archive(OLDER_SCRIPTS).get(name), name));
    }

    /** The form of {@code text} that the digests of a saved plan cover. */
    public static String withoutScripts(String text) {
        return withMessages(replacingScripts(withModuleScripts(text), name -> ""));
    }

    /** The messages of the plans up to 0.3.0, which do not list their own. */
    public static Map<String, String> messages() {
        return properties(Objects.requireNonNull(archive("messages-0.3.0.zip").get("messages.properties")));
    }

    /** Today's templates of the messages that may be a part of the strings, by key. */
    public static Map<String, String> usedIn(Set<String> strings) {
        return (strings.isEmpty() ? Set.<String>of() : Messages.keys())
                .stream()
                        .filter(key -> strings.stream().anyMatch(MessageTemplate.of(Messages.text(key))::occursIn))
                        .collect(Collectors.toMap(key -> key, Messages::text));
    }

    private static String withScripts(String archive, String text) {
        return withMessages(replacingScripts(withModuleScripts(text), name -> {
            String file = archive(archive).get(name);
            file = file == null ? archive(OLDER_SCRIPTS).get(name) : file; // it was the same in both releases
            return file == null ? "" : Bundled.sent(name, file);
        }));
    }

    /** Gives the commands of ready modules the scripts of 0.4.0. */
    private static String withModuleScripts(String text) {
        if (!text.contains("# shellcheck shell=sh")) {
            return text;
        }
        String restored = WROTE_VARIABLES.matcher(text).replaceAll("");
        for (Map.Entry<String, String> old : archive("module-scripts-0.4.0.zip").entrySet()) {
            String now = MODULE_SCRIPTS.computeIfAbsent(
                    old.getKey(), name -> Bundled.text(ReleasedText.class, "/dev/suil/modules/" + name));
            for (int depth = 0; depth < QUOTE_DEPTHS && mayContain(restored, now); depth++) {
                restored = restored.replace(quoted(now, depth), quoted(old.getValue(), depth));
            }
        }
        return restored;
    }

    /**
     * Replaces each bundled script that is a part of {@code text}, also inside shell quotes.
     *
     * @param instead gets the file name of the script
     */
    private static String replacingScripts(String text, UnaryOperator<String> instead) {
        return text.indexOf('\n') < 0
                ? text
                : replacing(
                        text,
                        instead,
                        Bundled.loaded().entrySet().stream()
                                .sorted(Comparator.comparingInt(
                                        script -> -script.getValue().length()))
                                .toList());
    }

    private static String replacing(
            String text, UnaryOperator<String> instead, List<Map.Entry<String, String>> scripts) {
        for (Map.Entry<String, String> script : scripts) {
            for (int depth = 0; depth < QUOTE_DEPTHS && mayContain(text, script.getValue()); depth++) {
                String part = quoted(script.getValue(), depth);
                int at = text.indexOf(part);
                if (at >= 0) {
                    return replacing(text.substring(0, at), instead, scripts)
                            + quoted(instead.apply(script.getKey()), depth)
                            + replacing(text.substring(at + part.length()), instead, scripts);
                }
            }
        }
        return text;
    }

    /** Quoting does not change the start of a script, up to its first quote. */
    private static boolean mayContain(String text, String script) {
        int quote = script.indexOf('\'');
        return script.length() <= text.length() && (quote < 0 || text.contains(script.substring(0, quote)));
    }

    private static String quoted(String text, int depth) {
        return depth == 0 ? text : quoted(text.replace("'", "'\\''"), depth - 1);
    }

    private static String withMessages(String text) {
        String restored = text;
        for (Map.Entry<String, String> message : DIGESTED.entrySet()) {
            String now = Messages.text(message.getKey());
            for (int depth = 0; depth < QUOTE_DEPTHS && !now.equals(message.getValue()); depth++) {
                restored = replace(restored, MessageTemplate.of(quoted(now, depth)), message.getValue());
                if (!now.contains("'")) {
                    break;
                }
            }
        }
        return restored;
    }

    /** A value ends with the shell word that has the message. */
    private static String replace(String text, MessageTemplate now, String released) {
        if (!now.occursIn(text)) {
            return text;
        }
        String value = now.words().get(now.values().size()).isEmpty() ? "([^'\n]*)" : "([^'\n]*?)";
        return Pattern.compile(now.words().stream().map(Pattern::quote).collect(Collectors.joining(value)))
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(filled(released, now, found)));
    }

    private static String filled(String released, MessageTemplate now, MatchResult found) {
        String text = released;
        for (int i = 0; i < now.values().size(); i++) {
            text = text.replace("{" + now.values().get(i) + "}", found.group(i + 1));
        }
        return text;
    }

    private static Map<String, String> archive(String name) {
        return ARCHIVES.computeIfAbsent(name, ReleasedText::unpack);
    }

    private static Map<String, String> unpack(String name) {
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(Bundled.bytes(ReleasedText.class, FOLDER + name)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    private static Map<String, String> properties(String file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> messages = new TreeMap<>();
        properties.forEach((key, value) -> messages.put(key.toString(), value.toString()));
        return messages;
    }
}
