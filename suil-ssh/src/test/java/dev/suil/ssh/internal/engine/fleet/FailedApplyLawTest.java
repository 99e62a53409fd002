package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.engine.fleet.BreakableHost.Break;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A failed apply leaves no false memory, and loses nothing that others wrote. Each history breaks one operation of a
 * generated module, goes on in one way, and is compared with a history without the failure.
 *
 * <p>{@code -Dsuil.seed=N} tries other modules.
 */
@Tag(Tier.CI)
@Tag(Subject.FAILURES)
final class FailedApplyLawTest {
    private static final String NOTHING = "resources: []";
    private static final int ITEMS = 4;

    /** Moves an old file into each folder, and appends to each file. Each text is unique, and is noted. */
    private static final String OTHERS = """
         for path in * */code; do
           text="others-wrote-$path."
           if [ -L "$path" ]; then continue
           elif [ -f "$path" ]; then echo "$text" >>"$path"
           elif [ -d "$path" ]; then echo "$text" >../upload; touch -t 200101010000 ../upload; mv ../upload "$path/"
           else continue
           fi
           echo "$text" >>../written
         done""";

    private enum Then {
        RETRY,
        DROP,
        /** Finishes by hand what the apply did not change, and drops the declaration. */
        FINISH_BY_HAND,
        /** Writes something else there, applies again, and drops the declaration. */
        REPAIR_AND_RETRY,
        /** Others write at the moment of the failure. The declaration is dropped. */
        OTHERS_WRITE
    }

    @TempDir
    Path folder;

    private int hosts;

    @TestFactory
    @Needs(linux = true)
    Stream<DynamicTest> histories() throws IOException {
        BreakableHost.shell(folder, HistoryItem.SOURCES);
        Random random = new Random(Sample.seed() + 1L);
        List<HistoryItem> deck = new ArrayList<>();
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < Sample.size(2, 5); i++) {
            if (deck.size() < ITEMS) {
                List<HistoryItem> all = new ArrayList<>(List.of(HistoryItem.values()));
                all.removeIf(item -> item == HistoryItem.GIT && !Files.exists(folder.resolve("repository/.git")));
                Collections.shuffle(all, random);
                deck.addAll(all);
            }
            List<DynamicTest> all = new GeneratedModule(List.copyOf(deck.subList(0, ITEMS)), random).histories();
            deck.subList(0, ITEMS).clear();
            Collections.shuffle(all, new Random(random.nextLong()));
            tests.addAll(all.subList(0, Sample.size(3, Math.min(24, all.size()))));
        }
        return tests.stream();
    }

    /** One module, and the histories without a failure. A state has the files of each item. */
    private final class GeneratedModule {
        private final List<HistoryItem> items;
        private final boolean upgrade;

        /** The item that notifies nothing, if there is one with this number. */
        private final int silent;

        private final int operations;
        private final Path finished;
        private final List<String> applied;
        private final List<String> dropped;
        private final Map<Then, List<String>> repaired = new HashMap<>();

        GeneratedModule(List<HistoryItem> items, Random random) throws IOException {
            this.items = items;
            this.upgrade = random.nextBoolean();
            this.silent = random.nextInt(ITEMS + 1);
            BreakableHost host = host();
            host.apply(module(host, 2));
            operations = (int) host.events.stream()
                    .filter(RunEvent.OperationEnded.class::isInstance)
                    .count();
            applied = state(host);
            BreakableHost.shell(host.folder, "cp -a root finished");
            finished = host.folder.resolve("finished");
            host.apply(NOTHING);
            dropped = state(host);
        }

        List<DynamicTest> histories() {
            List<DynamicTest> tests = new ArrayList<>();
            for (int operation : IntStream.range(0, operations).toArray()) {
                for (Break how : Break.values()) {
                    for (Then then : Then.values()) {
                        String name = (upgrade ? "upgrade " : "install ") + items + ": " + how + " at " + operation
                                + ", " + then;
                        tests.add(DynamicTest.dynamicTest(name, () -> history(name, how, operation, then)));
                    }
                }
            }
            return tests;
        }

        private void history(String name, Break how, int operation, Then then) throws IOException {
            BreakableHost host = host();
            List<String> before = state(host);
            host.apply(module(host, 2), how, operation, then == Then.OTHERS_WRITE ? OTHERS : ":");
            String story = name + "\n" + host.message();
            assertThat(host.message()).as(name).isNotEmpty().doesNotContain("the rollback failed");
            List<String> after = state(host);
            List<Integer> byHand = new ArrayList<>();
            if (then == Then.OTHERS_WRITE) {
                assertNothingIsLost(host, story);
                host.apply(NOTHING);
                assertNothingIsLost(host, story);
                return;
            } else if (then == Then.RETRY) {
                host.apply(module(host, 2));
                assertThat(state(host)).as(story).isEqualTo(applied);
            } else if (then != Then.DROP) {
                IntStream.range(0, ITEMS)
                        .filter(i -> before.get(i).equals(after.get(i)))
                        .forEach(byHand::add);
                repair(host, byHand, then);
            }
            host.apply(NOTHING);
            List<String> end = state(host);
            for (int i = 0; i < ITEMS; i++) {
                if (how == Break.UNDO && !items.get(i).stays()) {
                    assertThat(after.get(i)).as("undone: " + story).isEqualTo(before.get(i));
                }
                // suil may list a thing if the host never learned a result, or suil never learned a content.
                boolean unknown = how == Break.CRASH || how == Break.KILL && items.get(i) == HistoryItem.DOWNLOAD;
                if (!(items.get(i).stays() && then != Then.RETRY) && !(unknown && isListed(host, i))) {
                    assertThat(end.get(i))
                            .as(items.get(i) + " of " + story)
                            .isEqualTo((byHand.contains(i) ? repaired(then) : dropped).get(i));
                }
            }
        }

        private List<String> repaired(Then then) throws IOException {
            if (!repaired.containsKey(then)) {
                BreakableHost host = host();
                repair(host, IntStream.range(0, ITEMS).boxed().toList(), then);
                host.apply(NOTHING);
                repaired.put(then, state(host));
            }
            return Objects.requireNonNull(repaired.get(then));
        }

        private void repair(BreakableHost host, List<Integer> which, Then then) throws IOException {
            for (int i : which) {
                BreakableHost.shell(host.root, """
            for path in %s/item%d*; do
              name=${path##*/}
              [ -e "$path" ] || [ -L "$path" ] || continue
              rm -rf "$name"; cp -a "$path" .
              [ %s = FINISH_BY_HAND ] || [ ! -f "$name" ] || echo 'k=7 by hand' >"$name"
            done""".formatted(finished, i, then));
            }
            if (then == Then.REPAIR_AND_RETRY) {
                host.apply(module(host, 2));
            }
        }

        private BreakableHost host() throws IOException {
            BreakableHost host = new BreakableHost(folder.resolve("host" + hosts++));
            for (int i = 0; i < ITEMS; i++) {
                BreakableHost.shell(host.root, items.get(i).past.replace("@", "item" + i));
            }
            if (upgrade) {
                host.apply(module(host, 1));
            }
            return host;
        }

        private String module(BreakableHost host, int version) {
            StringBuilder text = new StringBuilder("resources:\n");
            for (int i = 0; i < ITEMS; i++) {
                String notify = i == silent ? "" : ", notify: restart app";
                items.get(i)
                        .declared(host.root.resolve("item" + i), folder, version)
                        .forEach(item -> text.append("  - {" + item + notify + "}\n"));
            }
            // The check passes once it has run as an operation: facts are read with another umask.
            return text + """
             - run_handlers: yes
             - {wait_for: served, command: '[ $(umask) != 0022 ] || touch %1$s; test -e %1$s'}
           handlers:
             restart app: {command: 'true'}
           """.formatted(host.folder.resolve("served-" + version));
        }
    }

    private static boolean isListed(BreakableHost host, int item) {
        return host.events.stream()
                .anyMatch(event -> event instanceof Events.LeftoverFound found
                        && found.leftover().name().contains("/item" + item)
                        && found.leftover().reason() != null);
    }

    private static void assertNothingIsLost(BreakableHost host, String story) throws IOException {
        assertThat(BreakableHost.shell(host.folder, """
          touch written
          while read -r text; do grep -rqsF "$text" root state/aside || echo "$text"; done <written
          """)).as("lost in " + story).isEmpty();
    }

    private static List<String> state(BreakableHost host) throws IOException {
        List<String> lines = BreakableHost.shell(host.root, """
          find . -name .git -prune -o -exec stat -c '%N %A' {} + -type f -exec grep -Hn '' {} + | sort
          """).lines().toList();
        return IntStream.range(0, ITEMS)
                .mapToObj(i -> lines.stream()
                        .filter(line -> line.contains("./item" + i))
                        .collect(Collectors.joining("\n")))
                .toList();
    }
}
