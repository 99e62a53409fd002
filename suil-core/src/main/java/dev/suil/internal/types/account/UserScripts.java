package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Bytes;
import dev.suil.resource.Sh;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The scripts that change users. Each checks again whether the user exists. */
final class UserScripts {

    /** Reads {@code name:hash} from standard input, where no other process can see it. */
    static final String PASSWORD = "chpasswd -e\n";

    private UserScripts() {}

    static byte[] passwordLine(String name, Bytes hash) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        line.writeBytes((name + ":").getBytes(StandardCharsets.UTF_8));
        line.writeBytes(hash.toArray());
        line.write('\n');
        return line.toByteArray();
    }

    static String addOrChange(UserResource user, Set<String> groups) {
        List<String> common = new ArrayList<>();
        option(common, "-u", user.uid());
        option(common, "-g", user.group());
        option(common, "-c", user.comment());
        option(common, "-d", user.home());
        option(common, "-s", user.shell());
        List<String> change = new ArrayList<>(common);
        List<String> add = new ArrayList<>(common);
        if (user.exact()) {
            option(change, "-G", String.join(",", groups));
        } else if (!groups.isEmpty()) {
            change.add("-a");
            option(change, "-G", String.join(",", groups));
        }
        if (!groups.isEmpty()) {
            option(add, "-G", String.join(",", groups));
        }
        if (user.create().system()) {
            add.add("-r");
        }
        String home = user.home() == null ? "" : user.home();
        return "name=" + Sh.quote(user.name()) + " home=" + Sh.quote(home) + " make_home="
                + (user.create().home() ? "yes" : "") + "\n" + FolderScripts.STAGE
                + Bundled.script(UserScripts.class, "user-add.sh")
                + Bundled.script(UserScripts.class, "user-home-back.sh")
                + Bundled.script(UserScripts.class, "user-home.sh")
                + "if suil_has /etc/passwd; then\n  set -- " + Sh.words(change)
                + "\n  [ $# -eq 0 ] || usermod \"$@\" -- \"$name\"\nelse\n  set -- " + Sh.words(add) + "\n"
                + (user.group() == null ? "  if suil_has /etc/group; then set -- -g \"$name\" \"$@\"; fi\n" : "")
                + "  suil_add \"$@\"\nfi\n";
    }

    /**
     * Removes a user and ends its processes. The host decides at that moment whether a system service runs as the user.
     *
     * @param services whether such a service is stopped. If not, the account is only closed
     */
    static String remove(String name, boolean home, boolean services) {
        return "name=" + Sh.quote(name) + " mark=" + Sh.quote(UserRemoval.MARK) + " services=" + (services ? "yes" : "")
                + "\n" + OtherUsers.ENTER + UserActivity.FUNCTIONS
                + "suil_lock() {\n" + Bundled.script(UserScripts.class, "user-lock.sh") + "}\n"
                + Bundled.script(UserScripts.class, "user-remove.sh")
                + (home
                        ? "[ -n \"$uid\" ] || exit 0\n" + FolderScripts.REMOVE
                                + Bundled.script(UserScripts.class, "user-remove-home.sh")
                        : Bundled.script(UserScripts.class, "user-home-lock.sh"));
    }

    static String stopJobs(String name) {
        return "name=" + Sh.quote(name) + "\n" + OtherUsers.ENTER
                + Bundled.script(UserScripts.class, "user-stop-jobs.sh");
    }

    private static void option(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option);
            words.add(value.toString());
        }
    }
}
