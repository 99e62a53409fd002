package dev.suil.internal.importing.roles;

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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operating systems that a draft is for. They decide the conditions and file names that depend only on the OS. */
public record TargetSystems(List<OsFacts> all) {

    /** The first release of each family is the one with which a draft is checked. */
    private static final List<OsFacts> KNOWN = Stream.of("""
                    debian/12/bookworm debian/13/trixie debian/11/bullseye ubuntu/24.04/noble ubuntu/26.04/resolute
                    ubuntu/22.04/jammy ubuntu/20.04/focal rocky/9 rocky/10 rocky/8 almalinux/9 almalinux/10 almalinux/8
                    rhel/9 rhel/10 rhel/8 centos/9 centos/10""".split("\\s+"))
            .map(name -> name.split("/", -1))
            .map(parts -> new OsFacts(
                    parts.length > 2 ? "debian" : "redhat",
                    parts[1],
                    parts[0],
                    parts.length > 2 ? parts[2] : null,
                    "x86_64"))
            .toList();

    /** What Ansible says about itself in a real run. */
    static final Map<String, Object> CONSTANTS = Map.of(
            "ansible_check_mode", false, "ansible_version", Plain.fields("full", "2.18.0", "major", 2, "minor", 18));

    private static final String OF_DISTRIBUTION = "ansible_(os_family|distribution|system|pkg_mgr|check_mode|version)";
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

    /** One system of each family. */
    public List<OsFacts> typical() {
        Map<String, OsFacts> first = new LinkedHashMap<>();
        all.forEach(os -> first.putIfAbsent(os.family(), os));
        return List.copyOf(first.values());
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

    /** The value of a condition, if it is the same on these distributions, whatever their release. */
    Optional<Boolean> constant(String condition, CompiledTexts texts) {
        if (!readsOnly(Expressions.printed(condition), OF_DISTRIBUTION, texts)) {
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
    record Choice<T>(String key, Map<String, T> values) {}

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
