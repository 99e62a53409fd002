package dev.suil.cli.apply;

import dev.suil.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two to five items that are about the same things, in the order of a run, and what they promise together.
 *
 * @param modules the number of each item's module
 * @param past a script that prepares the host
 */
public record MeetingItems(int number, String family, List<Item> items, List<Integer> modules, Past past) {

    private static final Pattern FACT = Pattern.compile("facts\\.(\\w+)");

    /** What a host has before the first apply. */
    record Past(String script, String... gives) {}

    /**
     * An answer of the host.
     *
     * @param question a call of a function in {@code combinations.sh}
     * @param rank of two promises for one question, the higher one wins. Those of a lower rank than {@link #OWN} count
     *     only if their thing exists
     */
    record Promise(String question, String answer, int rank) {
        static final int OWN = 9;
    }

    /** @param needs each must be given by the past or by an earlier item. One that starts with {@code !} must not be */
    record Item(String yaml, List<Promise> promises, List<String> needs, List<String> gives) {
        static Item of(String yaml) {
            return new Item(yaml, List.of(), List.of(), List.of());
        }

        /** Each text is {@code QUESTION=ANSWER}. */
        Item sets(String... texts) {
            return sets(Promise.OWN, texts);
        }

        Item sets(int rank, String... texts) {
            Stream<Promise> more = Stream.of(texts)
                    .map(text -> new Promise(
                            text.substring(0, text.lastIndexOf('=')), text.substring(text.lastIndexOf('=') + 1), rank));
            return new Item(yaml, Stream.concat(promises.stream(), more).toList(), needs, gives);
        }

        Item needs(String... more) {
            return new Item(yaml, promises, List.of(more), gives);
        }

        Item gives(String... more) {
            return new Item(yaml, promises, needs, List.of(more));
        }
    }

    static MeetingItems draw(int number, Random random) {
        MeetingFamily family = MeetingFamily.ALL.get(number % MeetingFamily.ALL.size());
        Past past = family.pasts().get(random.nextInt(family.pasts().size()));
        // Most random draws would be refused, which says less than an apply.
        boolean mayBeWrong = random.nextInt(4) == 0;
        while (true) {
            List<Item> pool = new ArrayList<>(family.items());
            Collections.shuffle(pool, random);
            int count = 2 + random.nextInt(4);
            List<Integer> modules = random.ints(count, 0, 3).sorted().boxed().toList();
            MeetingItems drawn = new MeetingItems(number, family.name(), pool.subList(0, count), modules, past);
            if (mayBeWrong || !drawn.contradict() && !drawn.lackSomething()) {
                return drawn;
            }
        }
    }

    /** Puts this draw's own name in place of {@code NAME}, so that all draws can share a host. */
    String named(String text) {
        return text.replace("NAME", "law" + number);
    }

    /** The fact {@code x} is the version in the folder {@code x}. */
    public String module(int module) {
        String resources = IntStream.range(0, items.size())
                .filter(at -> modules.get(at) == module)
                .mapToObj(at -> "{" + items.get(at).yaml() + "}")
                .collect(Collectors.joining(", ", "resources: [", "]\n"));
        String facts = FACT.matcher(resources)
                .results()
                .map(fact -> "%s: {command: [cat, /srv/NAME/%<s/V]}".formatted(fact.group(1)))
                .collect(Collectors.joining(", "));
        return named((facts.isEmpty() ? "" : "facts: {" + facts + "}\n") + resources);
    }

    /** The draws for the seed of this run. */
    public static List<MeetingItems> draws(int perFamily) {
        return IntStream.range(0, perFamily * MeetingFamily.ALL.size())
                .mapToObj(number -> draw(number, new Random(7919L * Sample.seed() + 104729L * number)))
                .toList();
    }

    /** The shell functions that ask a host about this draw. */
    public String functions() throws IOException {
        return named("name=NAME\n") + Files.readString(Path.of("src/test/resources/nodes/combinations.sh"));
    }

    /** The script that prepares a host. */
    public String preparation() {
        return "rm -rf /var/lib/suil; mkdir -p /etc/cron.d; cd /srv; touch x; tar --mtime=@0 -cf x.tar x\n"
                + named(past.script());
    }

    public MeetingItems without(int position) {
        List<Item> rest = new ArrayList<>(items);
        List<Integer> places = new ArrayList<>(modules);
        rest.remove(position);
        places.remove(position);
        return new MeetingItems(number, family, rest, places, past);
    }

    boolean contradict() {
        return contradict(items.stream());
    }

    /** Whether two of them cannot hold in any file. Two edits may, so only the plan can refuse those. */
    boolean contradictWithoutAHost() {
        return items.stream()
                .filter(item -> !item.yaml().matches("(line|block|replace): .*"))
                .anyMatch(item -> items.stream().anyMatch(other -> contradict(Stream.of(item, other))));
    }

    private static boolean contradict(Stream<Item> items) {
        Map<String, String> answers = new HashMap<>();
        return items.flatMap(item -> item.promises().stream())
                .anyMatch(promise -> !answers.computeIfAbsent(
                                promise.question() + promise.rank(), any -> promise.answer())
                        .equals(promise.answer()));
    }

    boolean lackSomething() {
        Set<String> given = new HashSet<>(List.of(past.gives()));
        for (Item item : items) {
            if (item.needs().stream().anyMatch(need -> need.startsWith("!") == given.contains(need.replace("!", "")))) {
                return true;
            }
            given.addAll(item.gives());
        }
        return false;
    }

    /** Whether it has a command or a service, which can create anything. No plan can then tell what will be missing. */
    boolean runsPrograms() {
        return items.stream().anyMatch(item -> item.yaml().matches("command: .*|service: .*(running|enabled).*"));
    }

    /** The promise that wins, by question. */
    Map<String, Promise> promises() {
        Map<String, Promise> all = new TreeMap<>();
        items.stream()
                .flatMap(item -> item.promises().stream())
                .forEach(promise -> all.merge(
                        promise.question(), promise, (one, other) -> one.rank() < other.rank() ? other : one));
        return all;
    }

    @Override
    public String toString() {
        return named("NAME " + family + ": ")
                + IntStream.range(0, 3)
                        .mapToObj(module -> module(module).strip())
                        .collect(Collectors.joining(" | "))
                + named(" after '" + past.script() + "'");
    }
}
