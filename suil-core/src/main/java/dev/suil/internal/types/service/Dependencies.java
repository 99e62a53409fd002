package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What units and programs need on a host: other units, accounts, paths, and the packages of those paths. */
public final class Dependencies extends BuiltInSource<String, Dependencies.Found> {

    private static final Dependencies INSTANCE = new Dependencies();

    /** The files and packages of all running services. The {@link Tie#word} is the unit. */
    public static final Fact<String, Found> RUNNING = of("running");

    private Dependencies() {
        super("dependencies");
    }

    /** @param name the unit's own name, which differs for an alias; empty for a program */
    public record Found(String name, List<Tie> ties) {}

    /**
     * One need, with the first step that leads to it.
     *
     * @param object such as {@code unit cache.service}, {@code path /opt/app/run} or {@code package nginx}
     * @param word what a file of the unit says; empty if the unit has this need whatever its files say
     * @param linked whether a link leads from that word to the object
     */
    public record Tie(String object, String word, String file, boolean linked) {}

    /** @param key {@code unit NAME} or {@code program NAME} */
    public static Fact<String, Found> of(String key) {
        return new Fact<>(INSTANCE, key);
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + Bundled.script(Dependencies.class, "dependencies.sh");
    }

    @Override
    public Map<String, Found> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        List<List<String[]>> sections = new ArrayList<>();
        Map<String, String> owners = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] parts = line.split("\t", -1);
            if (line.equals("of")) {
                sections.add(new ArrayList<>());
            } else if (parts[0].equals("owner") && parts.length == 3) {
                owners.put(merged("path " + parts[1]), "package " + parts[2]);
            } else if (!sections.isEmpty()) {
                sections.get(sections.size() - 1).add(parts);
            }
        }
        answer.end();
        if (sections.size() != keys.size()) {
            throw answer.wrong();
        }
        Map<String, Found> all = new LinkedHashMap<>();
        keys.forEach(key -> all.put(key, found(sections.get(all.size()), owners)));
        return all;
    }

    private static Found found(List<String[]> lines, Map<String, String> owners) {
        String name = "";
        Set<Tie> ties = new LinkedHashSet<>();
        for (String[] parts : lines) {
            if (parts[0].equals("is") && parts.length == 2) {
                name = parts[1];
            } else if (parts.length == 4) {
                Stream.concat(Stream.of(parts[1]), Stream.ofNullable(owners.get(merged(parts[1]))))
                        .forEach(object -> ties.add(new Tie(object, parts[2], parts[3], parts[0].equals("behind"))));
            }
        }
        return new Found(name, List.copyOf(ties));
    }

    private static String merged(String object) {
        return object.replaceFirst("^path /usr/", "path /");
    }

    @Override
    public Object shown(Found found) {
        return found.ties().stream().map(Tie::object).distinct().toList();
    }
}
