package dev.suil.cli.laws;

import dev.suil.cli.laws.Slip.Kind;
import dev.suil.testing.Sample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes random mistakes in a workspace. {@code -Dsuil.seed=N} chooses other ones. */
public final class Slips {

    private static final Pattern KEY = Pattern.compile("(?<=^|[ {])[a-z_]{3,}(?=:( |$))");
    private static final int SPELLINGS = 3;

    private final WorkspaceText correct;
    private final List<String> names;
    private final Random random = new Random(Sample.seed());
    private final Set<WorkspaceText> seen = new HashSet<>();
    private final List<Slip> all = new ArrayList<>();

    private Slips(WorkspaceText correct, List<String> names) {
        this.correct = correct;
        this.names = names;
        seen.add(correct);
    }

    /**
     * Returns {@code count} mistakes, or all that there are. Each gives another workspace, and the kinds take turns.
     *
     * @param names the words that the author of the workspace chose: packages, units, users, sites and files
     */
    public static List<Slip> sample(WorkspaceText correct, List<String> names, int count) {
        Slips slips = new Slips(correct, names);
        slips.misspellPaths();
        correct.files().keySet().forEach(slips::spoil);
        return slips.choose(count);
    }

    private List<Slip> choose(int count) {
        Collections.shuffle(all, random);
        Map<Kind, Deque<Slip>> byKind = new EnumMap<>(Kind.class);
        all.forEach(slip ->
                byKind.computeIfAbsent(slip.kind(), kind -> new ArrayDeque<>()).add(slip));
        List<Slip> inTurns = new ArrayList<>();
        while (inTurns.size() < all.size()) {
            byKind.values().stream().filter(left -> !left.isEmpty()).forEach(left -> inTurns.add(left.remove()));
        }
        return List.copyOf(inTurns.subList(0, Math.min(count, inTurns.size())));
    }

    private void misspellPaths() {
        Set<String> paths = new TreeSet<>();
        for (String file : correct.files().keySet()) {
            paths.add(file);
            // The folders at the top and common.yaml stay: without them, there is no workspace.
            for (int end = file.lastIndexOf('/'); end > file.indexOf('/'); end = file.lastIndexOf('/', end - 1)) {
                paths.add(file.substring(0, end));
            }
        }
        paths.remove("data/common.yaml");
        for (String path : paths) {
            int start = path.lastIndexOf('/') + 1;
            for (String wrong : misspellings(path.substring(start))) {
                String other = path.substring(0, start) + wrong;
                add(Kind.MISSPELT_FILE_NAME, path, "named " + wrong, correct.moved(path, other));
            }
        }
    }

    private void spoil(String path) {
        add(Kind.EMPTY_FILE, path, "emptied", correct.with(path, ""));
        if (!path.endsWith(".yaml")) {
            return;
        }
        List<String> lines = correct.text(path).lines().toList();
        for (int number = 0; number < lines.size(); number++) {
            String line = lines.get(number);
            replace(Kind.DROPPED_LINE, path, number, List.of());
            replace(Kind.INDENTED_LINE, path, number, List.of("  " + line));
            if (line.startsWith("  ")) {
                replace(Kind.INDENTED_LINE, path, number, List.of(line.substring(2)));
            }
            for (Matcher key = KEY.matcher(line); key.find(); ) {
                if (!names.contains(key.group())) {
                    misspell(Kind.MISSPELT_KEY, path, number, line, key);
                }
            }
            for (String name : names) {
                Pattern word = Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])");
                for (Matcher use = word.matcher(line); use.find(); ) {
                    misspell(Kind.MISSPELT_NAME, path, number, line, use);
                }
            }
        }
    }

    private void misspell(Kind kind, String path, int number, String line, Matcher word) {
        for (String wrong : misspellings(word.group())) {
            replace(kind, path, number, List.of(line.substring(0, word.start()) + wrong + line.substring(word.end())));
        }
    }

    /** The word without its last letter, and with random letters swapped, lost or doubled. */
    private List<String> misspellings(String word) {
        List<String> wrong = new ArrayList<>(List.of(word.substring(0, word.length() - 1)));
        while (wrong.size() < SPELLINGS) {
            int at = 1 + random.nextInt(word.length() - 1);
            String before = word.substring(0, at - 1);
            String pair = word.substring(at - 1, at + 1);
            String typed = switch (random.nextInt(3)) {
                case 0 -> pair.substring(1) + pair.substring(0, 1);
                case 1 -> pair.substring(0, 1);
                default -> pair + pair.substring(1);
            };
            wrong.add(before + typed + word.substring(at + 1));
        }
        return wrong;
    }

    private void replace(Kind kind, String path, int number, List<String> replacement) {
        List<String> lines = new ArrayList<>(correct.text(path).lines().toList());
        String old = lines.remove(number);
        lines.addAll(number, replacement);
        String what = "line %d '%s' %s"
                .formatted(number + 1, old, replacement.isEmpty() ? "dropped" : "as '" + replacement.get(0) + "'");
        add(kind, path, what, correct.with(path, String.join("\n", lines) + "\n"));
    }

    private void add(Kind kind, String place, String what, WorkspaceText result) {
        if (seen.add(result)) {
            all.add(new Slip(kind, place, what, result));
        }
    }
}
