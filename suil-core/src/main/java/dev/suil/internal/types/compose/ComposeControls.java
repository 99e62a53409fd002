package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Where the script of an application's unit is. {@code SUIL_NODE_STATE} can move it, and only the host knows that. */
final class ComposeControls extends BuiltInSource<String, ComposeControls.Control> {

    static final ComposeControls INSTANCE = new ComposeControls();

    private ComposeControls() {
        super("compose.control");
    }

    /**
     * @param folder the state folder of the application
     * @param digest that of the script; empty if there is none, or the folder is the usual one
     */
    record Control(String folder, String digest) {
        String path() {
            return folder + "/control";
        }
    }

    @Override
    public String script(List<String> names) {
        return "for name in " + Sh.words(names) + "; do\n" + Bundled.script(ComposeControls.class, "compose-read.sh")
                + Bundled.script(ComposeControls.class, "compose-moved.sh") + "done\n";
    }

    @Override
    public Map<String, Control> parse(byte[] output, List<String> names) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Control> controls = new LinkedHashMap<>();
        for (String name : names) {
            String folder = answer.next();
            controls.put(
                    name,
                    folder.equals("usual")
                            ? new Control("/var/lib/suil/compose/" + name, "")
                            : new Control(folder.replaceAll("/+", "/"), answer.next()));
        }
        answer.end();
        return controls;
    }

    @Override
    public Object shown(Control control) {
        return control.path();
    }
}
