package dev.suil.internal.types.service;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** OpenRC services by name, such as {@code nginx}. They are read from OpenRC's service and runlevel lists. */
public final class OpenRcServices extends BuiltInSource<String, OpenRcService> {

    public static final OpenRcServices INSTANCE = new OpenRcServices();

    /** The state is the first word in the brackets. For a supervised service, its uptime follows. */
    private static final Pattern STATE = Pattern.compile("\\s*(\\S+)\\s+\\[\\s*(\\w+)[^\\]]*\\]\\s*");

    private static final Pattern RUNLEVELS = Pattern.compile("\\s*(\\S+)\\s*\\|(.*)");
    /** The prefix of messages between the answers, for example when OpenRC updates its dependency cache. */
    private static final String REMARK = " * ";

    private static final String BETWEEN = "-- runlevels";
    private static final String END = "-- end";

    private OpenRcServices() {
        super("service.openrc");
    }

    /** The fact for the service with this name. */
    public static Fact<String, OpenRcService> of(String service) {
        return new Fact<>(INSTANCE, service);
    }

    @Override
    public String script(List<String> keys) {
        return "LC_ALL=C; export LC_ALL\nrc-status -C -s || exit 1\necho '" + BETWEEN
                + "'\nrc-update -C show || exit 1\necho '" + END + "'\n";
    }

    @Override
    public Map<String, OpenRcService> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, String> states = new HashMap<>();
        for (Matcher state : listed(STATE, answer, BETWEEN)) {
            states.put(state.group(1), state.group(2));
        }
        Map<String, List<String>> runlevels = new HashMap<>();
        for (Matcher service : listed(RUNLEVELS, answer, END)) {
            runlevels.put(
                    service.group(1),
                    Pattern.compile("\\S+")
                            .matcher(service.group(2))
                            .results()
                            .map(MatchResult::group)
                            .toList());
        }
        answer.end();
        return byKey(
                keys, key -> new OpenRcService(states.getOrDefault(key, ""), runlevels.getOrDefault(key, List.of())));
    }

    private static List<Matcher> listed(Pattern pattern, AnswerReader answer, String end) {
        List<Matcher> listed = new ArrayList<>();
        for (String line = answer.next(); !line.equals(end); line = answer.next()) {
            Matcher matcher = pattern.matcher(line);
            if (matcher.matches()) {
                listed.add(matcher);
            } else if (!line.startsWith(REMARK)) {
                throw answer.wrong();
            }
        }
        return listed;
    }

    @Override
    public Object shown(OpenRcService service) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("state", service.state());
        shown.put("runlevels", service.runlevels());
        return shown;
    }
}
