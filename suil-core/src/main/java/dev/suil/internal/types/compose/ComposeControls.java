package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Where the script of an application's unit is. {@code SUIL_NODE_STATE} can move it, and only the host knows that. */
final class ComposeControls extends PerKeySource<String, ComposeControls.Control> {

    static final ComposeControls INSTANCE = new ComposeControls();

    private ComposeControls() {
        super("compose.control", StandardCharsets.UTF_8);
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
    protected Control read(AnswerReader answer, String name) {
        String folder = answer.next();
        return folder.equals("usual")
                ? new Control("/var/lib/suil/compose/" + name, "")
                : new Control(folder.replaceAll("/+", "/"), answer.next());
    }

    @Override
    public Object shown(Control control) {
        return control.path();
    }
}
