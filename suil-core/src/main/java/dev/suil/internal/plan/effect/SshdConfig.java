package dev.suil.internal.plan.effect;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.edit.SshdFiles;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of sshd as an apply would leave them, in the order in which sshd reads them. {@code sshd -T} could tell
 * only afterwards, and does not say which line wins.
 *
 * @param files the lines of each file by their numbers, also of files that sshd does not read
 */
record SshdConfig(Map<String, Map<Integer, String>> files, List<Setting> settings) {

    static final Fact<Command, CommandOutput.Output> FILES =
            CommandOutput.of(new Command(List.of(Bundled.script(SshdConfig.class, "sshd-files.sh")), true));

    private static final Pattern PRINTED = Pattern.compile("(?m)^([^:\\n]+):(\\d{1,9}):(.*)");

    /** The limit of sshd. */
    private static final int DEEPEST = 16;

    /** For which logins a line holds. {@code Match all} overrides the lines outside any block. */
    enum Reach {
        ALL,
        MATCH_ALL,
        SOME
    }

    /** Keyword and value are in lower case, and have one spelling for each meaning. */
    record Setting(String path, int line, String keyword, String value, Reach reach) {

        static Setting of(String path, int line, String text, Reach reach) {
            String[] parts = text.strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("\\s+#.*", "")
                    .split("\\s*=\\s*|\\s+", 2);
            String value = parts.length < 2 ? "" : parts[1].replace("\"", "").replaceAll("\\s+", " ");
            return new Setting(
                    path,
                    line,
                    parts[0].replace("challengeresponse", "kbdinteractive"),
                    value.replace("without-password", "prohibit-password"),
                    reach);
        }

        boolean says(Setting other) {
            return keyword.equals(other.keyword) && value.equals(other.value);
        }
    }

    static <E extends Exception> SshdConfig after(Outlook<E> outlook) throws E {
        Map<String, Map<Integer, String>> files = new TreeMap<>();
        PRINTED.matcher(Objects.requireNonNullElse(outlook.ask(FILES).text(), ""))
                .results()
                .forEach(line -> files.computeIfAbsent(line.group(1), path -> new TreeMap<>())
                        .put(Integer.parseInt(line.group(2)), line.group(3)));
        Set<String> paths = new TreeSet<>(files.keySet());
        outlook.changes()
                .forEach(change -> Outlook.written(change).keySet().stream()
                        .filter(path -> path.startsWith(SshdFiles.FOLDER))
                        .forEach(paths::add));
        for (String path : paths) {
            outlook.afterApply(path)
                    .ifPresent(then -> files.put(path, numbered(then.bytes().orElse(Bytes.of("")))));
        }
        SshdConfig config = new SshdConfig(files, new ArrayList<>());
        config.read(SshdFiles.MAIN, Reach.ALL, 0);
        return config;
    }

    static Map<Integer, String> numbered(Bytes content) {
        Map<Integer, String> lines = new TreeMap<>();
        new String(content.toArray(), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> lines.put(lines.size() + 1, line));
        lines.values().removeIf(line -> line.isBlank() || line.strip().startsWith("#"));
        return lines;
    }

    private void read(String path, Reach outer, int depth) {
        Reach reach = outer;
        for (Map.Entry<Integer, String> line :
                files.getOrDefault(path, Map.of()).entrySet()) {
            String text = line.getValue();
            Setting setting = Setting.of(path, line.getKey(), text, reach);
            if (SshdFiles.isMatch(text)) {
                reach = outer == Reach.SOME || SshdFiles.limits(text) ? Reach.SOME : Reach.MATCH_ALL;
            } else if (!setting.keyword().equals("include")) {
                settings.add(setting);
            } else if (depth < DEEPEST) {
                for (String file : included(text)) {
                    read(file, reach, depth + 1);
                }
            }
        }
    }

    private List<String> included(String line) {
        return Stream.of(line.strip().replace("\"", "").split("\\s*=\\s*|\\s+"))
                .skip(1)
                .takeWhile(word -> !word.startsWith("#"))
                .map(glob -> Pattern.quote(glob.startsWith("/") ? glob : SshdFiles.FOLDER + glob)
                        .replace("*", "\\E[^/]*\\Q")
                        .replaceAll("\\?|\\[[^]^]+]", "\\\\E[^/]\\\\Q"))
                .flatMap(pattern -> files.keySet().stream().filter(path -> path.matches(pattern)))
                .toList();
    }

    /** The line whose value sshd uses for a login that no {@code Match} singles out. */
    Optional<Setting> winner(String keyword) {
        return Stream.of(Reach.MATCH_ALL, Reach.ALL)
                .flatMap(reach -> settings.stream()
                        .filter(one -> one.reach() == reach && one.keyword().equals(keyword)))
                .findFirst();
    }
}
