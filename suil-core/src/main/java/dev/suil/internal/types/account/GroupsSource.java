package dev.suil.internal.types.account;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Groups in {@code /etc/group}, by name. */
public final class GroupsSource extends BuiltInSource<String, GroupsSource.Group> {

    public static final GroupsSource INSTANCE = new GroupsSource();

    private GroupsSource() {
        super("group");
    }

    /**
     * A group.
     *
     * @param gid null if there is no such group, or if the group is only predicted
     */
    public record Group(boolean exists, @Nullable Long gid) {

        /** No such group. */
        public static final Group ABSENT = new Group(false, null);
    }

    /** The fact for the group {@code name}. */
    public static Fact<String, Group> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        return "awk -F : '{ if (NF >= 4) print $1 \":\" $3 }' /etc/group && echo end\n";
    }

    @Override
    public Map<String, Group> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Group> all = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            int colon = line.lastIndexOf(':');
            try {
                all.putIfAbsent(line.substring(0, colon), new Group(true, Long.valueOf(line.substring(colon + 1))));
            } catch (NumberFormatException | IndexOutOfBoundsException e) {
                // An entry such as "+", which includes the groups of a directory service.
                continue;
            }
        }
        answer.end();
        return byKey(keys, key -> all.getOrDefault(key, Group.ABSENT));
    }

    @Override
    public Object shown(Group group) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("exists", group.exists());
        if (group.gid() != null) {
            shown.put("gid", group.gid());
        }
        return shown;
    }
}
