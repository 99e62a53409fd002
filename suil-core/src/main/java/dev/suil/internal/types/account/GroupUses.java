package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What still needs a group. It searches the local disks, which can take long. */
final class GroupUses extends PerKeySource<String, GroupUses.Uses> {

    /** The script prints no more files than this. */
    static final int MOST_FILES = 100;

    private static final GroupUses INSTANCE = new GroupUses();

    private GroupUses() {
        super("group.uses", StandardCharsets.UTF_8);
    }

    /** @param primary the users whose primary group it is */
    record Uses(List<String> members, List<String> primary, List<String> files) {}

    static Fact<String, Uses> of(String group) {
        return new Fact<>(INSTANCE, group);
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + Bundled.script(GroupUses.class, "group-uses.sh");
    }

    @Override
    protected Uses read(AnswerReader answer, String key) {
        List<String> members = names(answer.next("members:"));
        List<String> primary = names(answer.next("primary:"));
        List<String> files = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            files.add(line.substring(line.indexOf(':') + 1));
        }
        return new Uses(members, primary, List.copyOf(files));
    }

    private static List<String> names(String list) {
        return Stream.of(list.split(",")).filter(name -> !name.isEmpty()).toList();
    }

    @Override
    public Object shown(Uses uses) {
        return Map.of("members", uses.members());
    }
}
