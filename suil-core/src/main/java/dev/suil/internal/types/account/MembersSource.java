package dev.suil.internal.types.account;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that {@code /etc/group} and {@code /etc/gshadow} list. It is one fact, because a change of one user can affect every group. */
final class MembersSource extends BuiltInSource<String, MembersSource.Members> {

    static final Fact<String, Members> ALL = new Fact<>(new MembersSource(), "all");

    private MembersSource() {
        super("group.members");
    }

    /**
     * @param byGroup without the groups that have no members
     * @param hidden the members that only {@code /etc/gshadow} lists. They get the group with {@code sg}
     * @param administrators those who can add members, also themselves
     */
    record Members(
            Map<String, Set<String>> byGroup,
            Map<String, Set<String>> hidden,
            Map<String, Set<String>> administrators) {

        Members(Map<String, Set<String>> byGroup) {
            this(byGroup, Map.of(), Map.of());
        }

        /** After the group has got exactly these members, and no administrator outside them. */
        Members exactly(String group, Set<String> users) {
            Map<String, Set<String>> others = new HashMap<>(hidden);
            others.remove(group);
            Map<String, Set<String>> leading = new HashMap<>(administrators);
            leading.put(
                    group,
                    administrators(group).stream().filter(users::contains).collect(Collectors.toSet()));
            leading.remove(group, Set.of());
            return new Members(byGroup, others, leading).with(group, users);
        }

        Set<String> administrators(String group) {
            return administrators.getOrDefault(group, Set.of());
        }

        Set<String> of(String group) {
            return byGroup.getOrDefault(group, Set.of());
        }

        Members with(String group, Set<String> users) {
            Map<String, Set<String>> then = new HashMap<>(byGroup);
            then.put(group, users);
            then.remove(group, Set.of());
            return new Members(then, hidden, administrators);
        }
    }

    /** The prediction after {@code user} has exactly these groups; empty if the fact is not known, or stays. */
    static Map<Fact<?, ?>, Object> predict(String user, Set<String> groups, Facts facts) {
        if (!facts.has(ALL)) {
            return Map.of();
        }
        Members is = facts.get(ALL);
        Members then = is;
        for (String group :
                Stream.concat(is.byGroup().keySet().stream(), groups.stream()).toList()) {
            Set<String> users = new TreeSet<>(then.of(group));
            if (groups.contains(group) ? users.add(user) : users.remove(user)) {
                then = then.with(group, users);
            }
        }
        return then.equals(is) ? Map.of() : Map.of(ALL, then);
    }

    @Override
    public String script(List<String> keys) {
        return """
                awk -F : '$4 != "" { print $1 ":" $4 }' /etc/group &&
                  { [ ! -r /etc/gshadow ] || awk -F : '$3 $4 != "" { print $1 ":" $4 ":" $3 }' /etc/gshadow; } && echo end
                """;
    }

    @Override
    public Map<String, Members> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Set<String>> all = new HashMap<>();
        Map<String, Set<String>> hidden = new HashMap<>();
        Map<String, Set<String>> administrators = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] fields = line.split(":", -1);
            if (fields.length < 2) {
                throw answer.wrong();
            } else if (fields.length == 2) {
                add(all, fields[0], fields[1], Set.of());
            } else {
                add(hidden, fields[0], fields[1], all.getOrDefault(fields[0], Set.of()));
                add(administrators, fields[0], fields[2], Set.of());
            }
        }
        answer.end();
        return Map.of(ALL.key(), new Members(all, hidden, administrators));
    }

    private static void add(Map<String, Set<String>> lists, String group, String users, Set<String> except) {
        Stream.of(users.split(","))
                .filter(user -> !user.isEmpty() && !except.contains(user))
                .forEach(user ->
                        lists.computeIfAbsent(group, any -> new TreeSet<>()).add(user));
    }

    @Override
    public Object shown(Members members) {
        Map<String, Object> shown = new TreeMap<>();
        members.byGroup().forEach((group, users) -> shown.put(group, List.copyOf(users)));
        return shown;
    }
}
