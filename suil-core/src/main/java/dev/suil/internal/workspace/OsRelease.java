package dev.suil.internal.workspace;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code /etc/os-release}: assignments in shell syntax. The file may contain anything. */
public final class OsRelease {

    /** The family if the file has neither an {@code ID} nor a known {@code ID_LIKE}. */
    private static final String UNKNOWN = "linux";

    /** The values of {@code ID} in each family. */
    private static final String IDS_OF_FAMILIES = """
            debian: debian ubuntu raspbian linuxmint kali devuan deepin uos pop neon elementary zorin parrot
            debian: pureos trisquel tails osmc pardus cumulus-linux proxmox
            redhat: redhat rhel centos fedora rocky almalinux ol oracle amzn scientific clearos virtuozzo
            redhat: eurolinux miraclelinux tencentos openeuler anolis kylin cloudlinux xenenterprise nobara
            redhat: azurelinux mariner photon
            suse: suse opensuse opensuse-leap opensuse-tumbleweed opensuse-microos sles sled sles_sap sl-micro
            suse: sle-micro
            alpine: alpine postmarketos
            arch: arch archlinux archarm arch32 manjaro manjaro-arm artix endeavouros garuda cachyos antergos
            arch: arcolinux anarchy hyperbola rebornos
            gentoo: gentoo funtoo
            mandriva: mandriva mageia openmandriva pclinuxos
            nixos: nixos
            """;

    private static final Map<String, String> FAMILIES = families();

    /** The release of a system with neither a version nor a codename. */
    private static final String ROLLING = "rolling";

    private static final int LONGEST_SHOWN = 60;

    private OsRelease() {}

    /**
     * The facts about the OS in {@code text}.
     *
     * @param text the file's content, which may be anything
     * @param arch the output of {@code uname -m}; null if it is not known
     * @throws SuilException if a value cannot be used ({@code os.bad-value}); the problem has no location or node
     */
    public static OsFacts facts(String text, @Nullable String arch) {
        Map<String, String> fields = fields(text);
        String id = given(fields.get("ID"));
        String codename = given(fields.get("VERSION_CODENAME"));
        String version = given(fields.get("VERSION_ID"));
        return new OsFacts(
                checked("family", of(id, fields.getOrDefault("ID_LIKE", ""))),
                checked("release", version != null ? version : codename != null ? codename : ROLLING),
                id == null ? null : checked("distribution", id),
                codename == null ? null : checked("codename", codename),
                arch == null || arch.isBlank() ? null : checked("arch", arch.strip()));
    }

    /** All assignments. If a name is repeated, the last value counts. Other lines are ignored. */
    public static Map<String, String> fields(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String line : text.split("[\r\n]+")) {
            String assignment = line.startsWith("\uFEFF") ? line.substring(1).strip() : line.strip();
            int equals = assignment.indexOf('=');
            if (equals > 0 && isName(assignment.substring(0, equals))) {
                fields.put(assignment.substring(0, equals), unquoted(assignment.substring(equals + 1)));
            }
        }
        return fields;
    }

    /**
     * The value as a shell reads it, except that unquoted spaces are part of it, because some files have such values.
     * An unclosed quote runs to the end of the line.
     */
    private static String unquoted(String value) {
        StringBuilder text = new StringBuilder();
        char quote = 0;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (c == quote) {
                quote = 0;
            } else if (c == '\\' && quote != '\'' && i + 1 < value.length() && escapes(quote, value.charAt(i + 1))) {
                i++;
                text.append(value.charAt(i));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }

    /** In double quotes, a backslash escapes only a few characters; without quotes, it escapes any. */
    private static boolean escapes(char quote, char next) {
        return quote == 0 || "$`\"\\".indexOf(next) >= 0;
    }

    private static boolean isName(String name) {
        return name.chars().allMatch(c -> c == '_' || Character.isLetterOrDigit(c));
    }

    private static @Nullable String given(@Nullable String value) {
        return value == null || value.isBlank() ? null : value.strip();
    }

    private static String checked(String what, String value) {
        if (!Names.isOsValue(value)) {
            throw Rejections.of(
                    ProblemCode.OS_BAD_VALUE,
                    Messages.text("OsRelease.invalidValue", what, shown(value)),
                    Messages.text("OsRelease.invalidValueHint"));
        }
        return value;
    }

    private static String shown(String value) {
        return value.length() <= LONGEST_SHOWN ? value : value.substring(0, LONGEST_SHOWN) + "...";
    }

    /**
     * The family of {@code id}, or else of the first known word in {@code idLike}, or else {@code id} itself.
     *
     * @param id the {@code ID} of os-release; null if it has none
     * @param idLike the {@code ID_LIKE} of os-release: similar systems, the most similar first
     */
    private static String of(@Nullable String id, String idLike) {
        String own = id == null ? null : FAMILIES.get(lower(id));
        if (own != null) {
            return own;
        }
        for (String like : idLike.strip().split("\\s+")) {
            String family = FAMILIES.get(lower(like));
            if (family != null) {
                return family;
            }
        }
        return id == null ? UNKNOWN : id;
    }

    /** The family of a known distribution or family, in any case. */
    public static Optional<String> family(String id) {
        return Optional.ofNullable(FAMILIES.get(lower(id)));
    }

    /** The families that have known distributions, sorted. */
    public static List<String> knownFamilies() {
        return FAMILIES.values().stream().distinct().sorted().toList();
    }

    private static Map<String, String> families() {
        Map<String, String> families = new HashMap<>();
        IDS_OF_FAMILIES.lines().forEach(line -> {
            String[] words = line.split(":? ");
            Stream.of(words).skip(1).forEach(id -> families.put(id, words[0]));
        });
        return Map.copyOf(families);
    }

    private static String lower(String id) {
        return id.toLowerCase(Locale.ROOT);
    }
}
