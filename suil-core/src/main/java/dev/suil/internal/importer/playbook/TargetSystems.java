package dev.suil.internal.importer.playbook;

import dev.suil.OsFacts;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operating systems that a draft is for. They decide the conditions and file names that depend only on the OS. */
public record TargetSystems(List<OsFacts> all) {

    /** The first release of each family is the one with which a draft is checked. */
    private static final List<OsFacts> KNOWN = parse("""
                    debian/12/bookworm debian/13/trixie debian/11/bullseye ubuntu/24.04/noble ubuntu/26.04/resolute
                    ubuntu/22.04/jammy ubuntu/20.04/focal rocky/9 rocky/10 rocky/8 almalinux/9 almalinux/10 almalinux/8
                    rhel/9 rhel/10 rhel/8 centos/9 centos/10""");

    /** Older releases, for which a role may have files. */
    private static final List<OsFacts> OLD =
            parse("debian/10/buster debian/9/stretch ubuntu/18.04/bionic ubuntu/16.04/xenial rhel/7 centos/8 centos/7");

    /** The release that stands for all that suil does not know. */
    private static final String UNKNOWN = "999";

    private static List<OsFacts> parse(String names) {
        return Stream.of(names.split("\\s+"))
                .map(name -> name.split("/", -1))
                .map(parts -> new OsFacts(
                        parts.length > 2 ? "debian" : "redhat",
                        parts[1],
                        parts[0],
                        parts.length > 2 ? parts[2] : null,
                        "x86_64"))
                .toList();
    }

    /** What Ansible says about itself in a real run. */
    static final Map<String, Object> CONSTANTS = Map.of(
            "ansible_check_mode", false, "ansible_version", Plain.fields("full", "2.19.0", "major", 2, "minor", 19));

    private static final String OF_DISTRIBUTION =
            "ansible_(os_family|distribution|system|pkg_mgr|selinux|check_mode|version)";
    private static final String OF_RELEASE = OF_DISTRIBUTION + "|ansible_distribution_(version|major_version|release)";

    /** @param names families, distributions or releases such as {@code ubuntu/24.04}; none for the family {@code debian} */
    public static TargetSystems named(List<String> names) {
        Set<OsFacts> all = new LinkedHashSet<>();
        for (String name : names.isEmpty() ? List.of("debian") : names) {
            List<OsFacts> known = KNOWN.stream()
                    .filter(os -> name.equals(os.family())
                            || name.equals(os.distribution())
                            || name.equals(os.distribution() + "/" + os.release()))
                    .toList();
            all.addAll(
                    known.isEmpty()
                            ? List.of(OsFacts.named(name)
                                    .orElseThrow(() -> Rejections.usage(
                                            Messages.text("TargetSystems.unknown", name),
                                            Messages.text("TargetSystems.unknownHint"))))
                            : known);
        }
        return new TargetSystems(List.copyOf(all));
    }

    boolean isDebian() {
        return all.stream().allMatch(os -> os.family().equals("debian"));
    }

    /** One system of each family. */
    public List<OsFacts> typical() {
        Map<String, OsFacts> first = new LinkedHashMap<>();
        all.forEach(os -> first.putIfAbsent(os.family(), os));
        return List.copyOf(first.values());
    }

    /** With the other releases that {@link #supports} lets through without a warning. */
    List<OsFacts> possible() {
        List<OsFacts> whole =
                all.stream().filter(os -> isWhole(os, OsFacts::family)).toList();
        Stream<OsFacts> old = OLD.stream()
                .filter(os -> whole.stream().anyMatch(one -> one.family().equals(os.family())));
        Stream<OsFacts> unknown = whole.stream()
                .map(os -> new OsFacts(
                        os.family(), UNKNOWN, os.distribution(), os.codename() == null ? null : "unknown", os.arch()));
        return Stream.of(all.stream(), old, unknown)
                .flatMap(part -> part)
                .distinct()
                .toList();
    }

    /** The value of a module's {@code supports}. */
    List<String> supports() {
        return all.stream()
                .map(os -> isWhole(os, OsFacts::family) ? os.family() : os.distribution() + "/" + os.release())
                .distinct()
                .toList();
    }

    private boolean isWhole(OsFacts os, Function<OsFacts, String> part) {
        return KNOWN.contains(os)
                && KNOWN.stream()
                        .filter(other -> part.apply(other).equals(part.apply(os)))
                        .allMatch(all::contains);
    }

    static Map<String, @Nullable Object> variables(OsFacts os) {
        Map<String, @Nullable Object> variables = new HashMap<>(CONSTANTS);
        variables.put("os", os.asMap());
        if (os.family().equals("debian")) {
            variables.putAll(AnsibleFacts.values("debian"));
        }
        return variables;
    }

    /** Whether the OS and its release decide a value. */
    static boolean decide(Object value, CompiledTexts texts) {
        return readsOnly(value, OF_RELEASE, texts);
    }

    private static boolean readsOnly(Object value, String names, CompiledTexts texts) {
        Object plain = Plain.mapStrings(
                value,
                text -> text.replaceAll("ansible_facts(?:\\.(\\w++)(?!\\()|\\[['\"](\\w+)['\"]])", "ansible_$1$2"));
        return texts.names(plain).stream().allMatch(name -> name.matches(names));
    }

    /** The value of a condition, if it is the same on these releases, or on each release of a whole family. */
    Optional<Boolean> constant(String condition, CompiledTexts texts) {
        boolean onlyReleases = all.stream().noneMatch(os -> isWhole(os, OsFacts::family));
        if (!readsOnly(Expressions.printed(condition), onlyReleases ? OF_RELEASE : OF_DISTRIBUTION, texts)) {
            return Optional.empty();
        }
        if (condition.contains("selinux") && !isDebian()) {
            return Optional.empty();
        }
        List<Optional<Boolean>> values = all.stream()
                .map(os -> texts.holds(condition, variables(os)))
                .distinct()
                .toList();
        return values.size() == 1 ? values.get(0) : Optional.empty();
    }

    /**
     * Values that differ between systems.
     *
     * @param key the expression that gives a host's key in {@code values}
     */
    record Choice<T>(String key, Map<String, T> values) {

        /** The value of the releases that suil does not know, if they all have the same. */
        Optional<T> otherwise() {
            List<T> unknown = values.entrySet().stream()
                    .filter(one -> one.getKey().endsWith("-" + UNKNOWN))
                    .map(Map.Entry::getValue)
                    .distinct()
                    .toList();
            return unknown.size() == 1 ? Optional.of(unknown.get(0)) : Optional.empty();
        }

        /** The values without those that are {@link #otherwise}. */
        Map<String, T> table() {
            Map<String, T> table = new TreeMap<>(values);
            table.entrySet()
                    .removeIf(one ->
                            one.getKey().endsWith("-" + UNKNOWN) || otherwise().equals(Optional.of(one.getValue())));
            return table;
        }

        /** The condition that a host's value passes a test. */
        String where(Predicate<T> wanted) {
            boolean usual = otherwise().filter(wanted).isPresent();
            List<String> keys = table().entrySet().stream()
                    .filter(one -> wanted.test(one.getValue()) != usual)
                    .map(Map.Entry::getKey)
                    .toList();
            return key + (usual ? " not in " : " in ") + Expressions.of(keys);
        }
    }

    /** Finds the simplest key that tells the systems apart. */
    static <T> Choice<T> choice(Map<OsFacts, T> bySystem, CompiledTexts texts) {
        Choice<T> choice = new Choice<>("", Map.of());
        for (String key : List.of(
                "ansible_os_family",
                "ansible_distribution",
                "ansible_distribution ~ '-' ~ ansible_distribution_major_version")) {
            Function<OsFacts, String> name = os -> Plain.text(texts.evaluate(Expressions.printed(key), variables(os)));
            Map<String, T> values = new TreeMap<>();
            bySystem.forEach((os, value) -> values.put(name.apply(os), value));
            choice = new Choice<>(key, values);
            if (bySystem.entrySet().stream()
                    .allMatch(one -> one.getValue().equals(values.get(name.apply(one.getKey()))))) {
                break;
            }
        }
        return choice;
    }
}
