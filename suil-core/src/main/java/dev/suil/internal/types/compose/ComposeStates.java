package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.compose.ComposeState.Applied;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.compose.ComposeState.Service;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads applications of containers. It asks only the engine, because compose programs are slow to start. */
final class ComposeStates extends PerKeySource<ComposeStates.Key, ComposeState> {

    static final ComposeStates INSTANCE = new ComposeStates();

    /** @param engine empty for the one that the host has */
    record Key(String name, String engine) {
        @Override
        public String toString() {
            return name;
        }
    }

    private ComposeStates() {
        super("compose", StandardCharsets.UTF_8);
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder("suil_application() (\nname=$1 engine=${2:-}\n")
                .append(Bundled.script(ComposeStates.class, "compose-read.sh"))
                .append(Bundled.script(ComposeStates.class, "compose-state.sh"))
                .append(")\n");
        keys.forEach(key -> script.append("suil_application " + key.name() + " " + key.engine() + " || exit 1\n"));
        return script.toString();
    }

    @Override
    protected ComposeState read(AnswerReader answer, Key key) {
        Engine engine = new Engine(answer.next("engine "), answer.isYes("own "), answer.isYes("runs "));
        boolean inForce = answer.isYes("applied ");
        Applied applied = new Applied(answer.next("folder "), answer.next("settings "), inForce);
        Map<String, Service> services = new TreeMap<>();
        List<String> data = new ArrayList<>();
        List<String> secrets = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] word = line.split(" ", -1);
            String rest = line.substring(line.indexOf(' ') + 1);
            if (word[0].equals("service") && word.length == 5) {
                services.put(word[1], new Service(word[2], word[3], word[4].contains("w"), word[4].contains("a")));
            } else if (word[0].equals("data")) {
                data.add(rest);
            } else if (word[0].equals("secret")) {
                secrets.add(rest);
            } else {
                throw answer.wrong();
            }
        }
        return new ComposeState(
                engine, applied, services, data, secrets.stream().distinct().toList());
    }

    /** A command can build or pull an image, and a package can restart the engine. */
    @Override
    public boolean dependsOnAnything() {
        return true;
    }

    @Override
    public Object shown(ComposeState state) {
        Map<String, Object> services = new LinkedHashMap<>();
        state.services().forEach((name, service) -> services.put(name, service.status()));
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("engine", state.engine().name());
        shown.put("services", services);
        return shown;
    }
}
