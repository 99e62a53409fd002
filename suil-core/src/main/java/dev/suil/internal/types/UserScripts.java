package dev.suil.internal.types;

import dev.suil.internal.facts.OtherUsers;
import dev.suil.resource.Bytes;
import dev.suil.resource.Sh;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The scripts that change users. Each checks again whether the user exists. */
final class UserScripts {

    /** Reads {@code name:hash} from standard input, where no other process can see it. */
    static final String PASSWORD = "chpasswd -e\n";

    /** {@code suil_add} adds a user. If the script fails later, the user and the new home are removed again. */
    private static final String ADD = FolderScripts.STAGE + """
            suil_has() { cut -d: -f1 "$1" | grep -q -x -F -e "$name"; }
            suil_drop() {
              suil_has /etc/passwd || return 0
              [ -z "$make_home" ] || set -- -r
              userdel "$@" -- "$name" >/dev/null 2>&1 || :
              # It takes the group of that name along.
              [ -z "$had_group" ] || suil_has /etc/group || groupadd -g "$had_group" -- "$name"
            }
            suil_add() {
              [ -n "$home" ] || home=$(useradd -D | sed -n 's/^HOME=//p')/$name
              had_group=$(awk -F : -v name="$name" '$1 == name { print $3 }' /etc/group)
              [ ! -e "$home" ] || make_home=
              if [ -n "$make_home" ]; then
                suil_alone "$home" 'set create_home: false, and declare the home as a directory'
                set -- -m "$@"
              else
                set -- -M "$@"
              fi
              trap '[ $? = 0 ] || suil_drop' EXIT
              trap 'exit 1' HUP INT TERM
              useradd "$@" -- "$name"
            }
            """;

    /**
     * Replaces {@code userdel -r}, which uses paths: the user's processes may still be running and could replace
     * folders.
     */
    private static final String REMOVE_HOME = OtherUsers.ENTER + FolderScripts.REMOVE + """
            home=${entry#*:}
            home=${home%/}
            [ ! -d /var/mail ] || (suil_enter /var/mail; rm -f -- "./$name")
            [ -n "$home" ] && [ -d "$home" ] || exit 0
            other=$(awk -F : -v name="$name" -v home="$home/" '$1 != name && index($6 "/", home) == 1 { print $1; exit }' /etc/passwd)
            [ -z "$other" ] || suil_fail "the user is removed, but not $home: the home of $other is in it"
            suil_enter "${home%/*}/"
            home=${home##*/}
            [ "$(stat -c %u "./$home")" = "${entry%%:*}" ] ||
              suil_fail "the user is removed, but not $PWD/$home: it belongs to $(stat -c %U "./$home")"
            suil_remove "$home"
            """;

    private UserScripts() {}

    static byte[] passwordLine(String name, Bytes hash) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        line.writeBytes((name + ":").getBytes(StandardCharsets.UTF_8));
        line.writeBytes(hash.toArray());
        line.write('\n');
        return line.toByteArray();
    }

    static String addOrChange(UserResource user) {
        List<String> common = new ArrayList<>();
        option(common, "-u", user.uid());
        option(common, "-g", user.group());
        option(common, "-c", user.comment());
        option(common, "-d", user.home());
        option(common, "-s", user.shell());
        List<String> change = new ArrayList<>(common);
        List<String> add = new ArrayList<>(common);
        if (user.exact()) {
            option(change, "-G", String.join(",", user.groups()));
        } else if (!user.groups().isEmpty()) {
            change.add("-a");
            option(change, "-G", String.join(",", user.groups()));
        }
        if (!user.groups().isEmpty()) {
            option(add, "-G", String.join(",", user.groups()));
        }
        if (user.create().system()) {
            add.add("-r");
        }
        String home = user.home() == null ? "" : user.home();
        return "name=" + Sh.quote(user.name()) + " home=" + Sh.quote(home) + " make_home="
                + (user.create().home() ? "yes" : "") + "\n" + ADD
                + "if suil_has /etc/passwd; then\n  set -- " + Sh.words(change)
                + "\n  [ $# -eq 0 ] || usermod \"$@\" -- \"$name\"\nelse\n  set -- " + Sh.words(add) + "\n"
                + (user.group() == null ? "  if suil_has /etc/group; then set -- -g \"$name\" \"$@\"; fi\n" : "")
                + "  suil_add \"$@\"\nfi\n";
    }

    static String remove(String name, boolean home) {
        return "name=" + Sh.quote(name) + "\n" + """
                entry=$(awk -F : -v name="$name" '$1 == name { print $3 ":" $6; exit }' /etc/passwd)
                [ -n "$entry" ] || exit 0
                userdel -- "$name"
                """ + (home ? REMOVE_HOME : "");
    }

    private static void option(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option);
            words.add(value.toString());
        }
    }
}
