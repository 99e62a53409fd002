package dev.suil.internal.types.file;

import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the settings of sshd and sudo that give access without being a rule, such as a name after {@code AllowUsers}. */
public final class AccessLists {

    private static final Pattern OF_SSHD = Pattern.compile("(?im)^[ \\t]*(Allow(?:Users|Groups))[ \\t=]+([^#\\n]*)");
    private static final Pattern ALIAS = Pattern.compile("(?m)^[ \\t]*(\\w+_Alias\\s+\\w+)\\s*=(.*)");
    private static final Pattern NO_PASSWORD = Pattern.compile("(?m)^[ \\t]*(Defaults\\S*)[^#\\n]*!(authenticate)");

    private AccessLists() {}

    /**
     * One id for each name. Hosts store these ids, so they must not change.
     *
     * @param whole whether this is the whole file. It then gives access also by having no list
     */
    public static List<String> entries(String path, @Nullable Bytes content, boolean whole) {
        boolean sshd = path.equals("/etc/ssh/sshd_config") || path.startsWith("/etc/ssh/sshd_config.d/");
        if (content == null || !sshd && !path.startsWith("/etc/sudoers")) {
            return List.of();
        }
        String text = new String(content.toArray(), StandardCharsets.UTF_8).replace("\\\n", " ");
        if (sshd && !OF_SSHD.matcher(text).find()) {
            return whole ? List.of("no list in " + path) : List.of();
        }
        return (sshd ? Stream.of(OF_SSHD) : Stream.of(ALIAS, NO_PASSWORD))
                .flatMap(setting -> setting.matcher(text).results())
                .flatMap(list -> Stream.of(list.group(2).split(sshd ? "\\s+" : ","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty() && !name.startsWith("!"))
                        .map(name -> "entry " + AccessFiles.mark(list.group(1).toLowerCase(Locale.ROOT) + " " + name)))
                .toList();
    }
}
