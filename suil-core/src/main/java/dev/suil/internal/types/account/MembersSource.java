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
import java.util.stream.Stream;

/** The members that {@code /etc/group} lists. It is one fact, because a change of one user can affect every group. */
final class MembersSource extends BuiltInSource<String, MembersSource.Members> {

    static final Fact<String, Members> ALL = new Fact<>(new MembersSource(), "all");

    private MembersSource() {
        super("group.members");
    }

    /** @param byGroup without the groups that have no members */
    record Members(Map<String, Set<String>> byGroup) {

        Set<String> of(String group) {
            return byGroup.getOrDefault(group, Set.of());
        }

        Members with(String group, Set<String> users) {
            Map<String, Set<String>> then = new HashMap<>(byGroup);
            then.put(group, users);
            then.remove(group, Set.of());
            return new Members(then);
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
        return "awk -F : '$4 != \"\" { print $1 \":\" $4 }' /etc/group && echo end\n";
    }

    @Override
    public Map<String, Members> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Set<String>> all = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            int colon = line.indexOf(':');
            if (colon < 0) {
                throw answer.wrong();
            }
            Stream.of(line.substring(colon + 1).split(","))
                    .filter(user -> !user.isEmpty())
                    .forEach(all.computeIfAbsent(line.substring(0, colon), any -> new TreeSet<>())::add);
        }
        answer.end();
        return Map.of(ALL.key(), new Members(all));
    }

    @Override
    public Object shown(Members members) {
        Map<String, Object> shown = new TreeMap<>();
        members.byGroup().forEach((group, users) -> shown.put(group, List.copyOf(users)));
        return shown;
    }
}
