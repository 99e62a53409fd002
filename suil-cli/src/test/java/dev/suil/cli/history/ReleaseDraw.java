package dev.suil.cli.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A step that gives a folder other content in its second version, and one to four items in that folder. In their text,
 * {@code $V} is the version and {@code $B} the folder.
 *
 * @param alias whether the items reach the folder through a link of their own
 * @param items in the order of the second version, with the step among them
 */
record ReleaseDraw(int number, Step step, boolean alias, List<Item> items) {

    /** In the order that every {@code notify} list keeps. */
    static final List<String> HANDLERS = List.of("first", "restart", "last");

    static final int MODULES = 2;

    enum Step {
        LINK("current", "{archive: $P/releases/$V, url: $W/$V.tar, strip: 1}", "link: $P/current, target: releases/$V"),
        CHECKOUT("src", "{directory: $P/src}", "git: $P/src, repository: $H/r, version: v$V"),
        ARCHIVE("app", "{directory: $P/app}", "archive: $P/app, url: $W/$V.tar, strip: 1, remove_old: yes"),
        DISK("data", "{directory: $P/data}", "mount: $P/data, device: disk$V, type: tmpfs, mounted: yes"),
        BIND("data", "{directory: $P/data}", "mount: $P/data, device: $P.$V, type: none, options: bind, mounted: yes");

        private final String folder;
        private final String needs;
        private final String yaml;

        Step(String folder, String needs, String yaml) {
            this.folder = folder;
            this.needs = needs;
            this.yaml = yaml;
        }
    }

    /** @param view a command that prints what the item has on the host */
    record Item(String yaml, String view, int module, List<String> handlers) {
        boolean changes() {
            return yaml.contains("$V");
        }
    }

    /** Each has an item, and the path that it is about. */
    private static List<List<String>> pool(Step step) {
        List<List<String>> pool = new ArrayList<>(List.of(
                List.of("file: $B/.env, content: same", "$B/.env"),
                List.of("file: $B/settings, content: v$V, mode: '0640'", "$B/settings"),
                List.of("line: $B/lines, text: a, create: yes", "$B/lines"),
                List.of("directory: $B/logs, owner: daemon", "$B/logs"),
                List.of("link: $B/tmp, target: /tmp", "$B/tmp"),
                List.of("archive: $B/plugin, url: $W/1.tar", "$B/plugin"),
                List.of("git: $B/theme, repository: $H/r", "$B/theme"),
                List.of("command: 'echo built >$B/built', creates: $B/built", "$B/built"),
                List.of("file: $B/b, content: own", "$B/b")));
        if (step == Step.DISK || step == Step.BIND) {
            pool.add(List.of("directory: $P/data, group: adm, mode: '0750'", "$P/data -maxdepth 0"));
        } else if (step != Step.CHECKOUT) {
            pool.add(List.of("file: $B/a, absent: yes", "$B/a"));
        }
        return pool;
    }

    static List<ReleaseDraw> draws(int seed) {
        return IntStream.range(0, 8 * Step.values().length)
                .mapToObj(number -> draw(number, new Random(7919L * seed + 104729L * number)))
                .toList();
    }

    private static ReleaseDraw draw(int number, Random random) {
        Step step = Step.values()[number % Step.values().length];
        List<List<String>> pool = pool(step);
        Collections.shuffle(pool, random);
        int own = random.nextInt(MODULES);
        List<Item> items = new ArrayList<>(List.of(new Item(step.yaml, ":", own, handlers(random))));
        for (List<String> one : pool.subList(0, 1 + random.nextInt(4))) {
            int module = random.nextInt(MODULES);
            // The handlers of an earlier module would run before the step, and rightly again after it.
            Item item = new Item(one.get(0), "tree " + one.get(1), module, module < own ? List.of() : handlers(random));
            items.add(random.nextInt(3) == 0 ? 0 : items.size(), item);
        }
        return new ReleaseDraw(number, step, random.nextInt(3) == 0, items);
    }

    private static List<String> handlers(Random random) {
        return HANDLERS.stream().filter(any -> random.nextBoolean()).toList();
    }

    String name() {
        return "draw" + number;
    }

    String named(String text) {
        return text.replace("$B", alias ? "$P/alias" : "$P/" + step.folder)
                .replace("$P", "/srv/" + name())
                .replace("$H", "/var/www/html")
                .replace("$W", "http://127.0.0.1");
    }

    /** The same items with the step first, as a new host needs it for a link or a checkout. */
    ReleaseDraw stepFirst() {
        Item own = items.stream()
                .filter(item -> item.yaml().equals(step.yaml))
                .findFirst()
                .orElseThrow();
        Stream<Item> others = items.stream()
                .filter(item -> !item.equals(own))
                .map(item ->
                        new Item(item.yaml(), item.view(), Math.max(item.module(), own.module()), item.handlers()));
        return new ReleaseDraw(
                number, step, alias, Stream.concat(Stream.of(own), others).toList());
    }

    ReleaseDraw forNewHost() {
        return step == Step.LINK || step == Step.CHECKOUT ? stepFirst() : this;
    }

    Stream<Item> of(int module) {
        return items.stream().filter(item -> item.module() == module);
    }

    String module(int module, int version) {
        String restart = "restart " + name() + "-" + module;
        Stream<String> start =
                module > 0 ? Stream.empty() : Stream.of(step.needs, "{link: $P/alias, target: " + step.folder + "}");
        Stream<String> own = of(module)
                .map(item -> "{" + item.yaml() + ", notify: "
                        + item.handlers().toString().replace("restart", restart) + "}");
        String text = "resources: " + Stream.concat(start, own).toList() + "\nhandlers:\n"
                + "  first: {command: sh $P.saw %d first}\n  last: {command: sh $P.saw %<d last}\n".formatted(module);
        return named(text).replace("$V", Integer.toString(version));
    }

    /** Gives each module a service, and each handler a script that notes what the items of its module have. */
    String preparation() {
        String views = IntStream.range(0, MODULES)
                .mapToObj(module -> of(module).map(Item::view).collect(Collectors.joining("; ", module + ") ", " ;;")))
                .collect(Collectors.joining(" "));
        return named("""
                mkdir -p $P.1 $P.2
                cat >$P.saw <<'END'
                name=NAME; . /root/state.sh
                echo "$1 $2 $(exec 2>/dev/null; case $1 in %s esac | md5sum)" >>$P.log
                END
                for module in 0 1; do
                  printf '[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/sh $P.saw %%s restart\\n' $module \\
                    >/etc/systemd/system/NAME-$module.service
                done
                """.formatted(views).replace("NAME", name()));
    }

    String question() {
        return named("tree $P/" + step.folder + "/");
    }

    @Override
    public String toString() {
        return name() + " " + step + ": "
                + IntStream.range(0, MODULES)
                        .mapToObj(
                                module -> module(module, 2).lines().findFirst().orElseThrow())
                        .collect(Collectors.joining(" | "));
    }
}
