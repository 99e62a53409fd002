package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All users in {@code /etc/passwd}, with {@code name}, {@code uid}, {@code gid}, {@code home}, {@code shell} and
 * {@code password} (whether the user has a valid password). The password itself never leaves the host.
 */
public final class LocalUsers extends BuiltInSource<String, List<Map<String, Object>>> {

    /** The only fact that this source provides. */
    public static final Fact<String, List<Map<String, Object>>> ALL = new Fact<>(new LocalUsers(), "all");

    private LocalUsers() {
        super("users");
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(LocalUsers.class, "local-users.sh");
    }

    @Override
    public Map<String, List<Map<String, Object>>> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        List<Map<String, Object>> users = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] part = line.split(":", -1);
            if (part.length != 8 || part[2].length() > 10 || part[3].length() > 10) {
                throw answer.wrong();
            }
            Map<String, Object> user = new LinkedHashMap<>();
            user.put("name", part[0]);
            user.put("uid", Long.valueOf(part[2]));
            user.put("gid", Long.valueOf(part[3]));
            user.put("home", part[5]);
            user.put("shell", part[6]);
            user.put("password", part[7].equals("1"));
            users.add(user);
        }
        answer.end();
        return Map.of("all", users);
    }
}
