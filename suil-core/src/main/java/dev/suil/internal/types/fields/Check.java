package dev.suil.internal.types.fields;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType.BadResource;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validation shared by several resource types. Each error message says what would be valid. */
public final class Check {

    private static final Pattern SYSTEM = Pattern.compile(
            "/(bin|boot|dev|efi|etc|home|lib[0-9a-z]*|media|mnt|nix|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)"
                    + "|/(dev|proc|sys)/.*"
                    + "|/usr/(bin|include|lib[0-9a-z]*|local|sbin|share|src)"
                    + "|/var/(backups|cache|lib|local|lock|log|mail|opt|run|spool|tmp)"
                    + "|/var/lib/(apt|dpkg|rpm|pacman|suil|systemd)"
                    + "|/etc/(passwd|group|shadow|gshadow|sudoers|pam\\.d|ssh|systemd|apt)"
                    + "|(/usr)?/bin/(sh|bash|busybox)");

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})";
    private static final Pattern ADDRESS =
            Pattern.compile("(" + OCTET + "[.]){3}" + OCTET + "|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");

    private Check() {}

    /** Checks an absolute path. Each path has only one valid form, without empty, {@code .} or {@code ..} parts. */
    public static String path(String path) {
        if (!path.startsWith("/")) {
            throw new BadResource(Messages.text("Check.relativePath", path));
        }
        if (path.contains("//")) {
            throw new BadResource(Messages.text("Check.emptyPart", path));
        }
        String plain = path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        for (String part : plain.split("/")) {
            if (part.equals("..") || part.equals(".")) {
                throw new BadResource(Messages.text("Check.dotsInPath", path));
            }
        }
        noNul(List.of(plain));
        return plain;
    }

    /** Fails if a host needs {@code path}: system folders and a few files must not be removed. */
    public static void removable(String path) {
        if (SYSTEM.matcher(path).matches()) {
            throw new BadResource(Messages.text("Check.systemPath", path));
        }
    }

    /** The folder that contains {@code path}. */
    public static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }

    /** Checks a path that must not be the root folder. */
    public static String pathBelowRoot(String path) {
        String checked = path(path);
        if (checked.equals("/")) {
            throw new BadResource(Messages.text("Check.rootPath"));
        }
        return checked;
    }

    /** Checks the name or number of a user or group. A directory's group can have spaces: {@code domain users}. */
    public static String account(String what, String name) {
        boolean spaces = what.endsWith("group") && !name.endsWith(" ");
        String word = spaces ? name.replace(' ', '-') : name;
        if (!word.matches("[A-Za-z0-9_][A-Za-z0-9_.@\\\\-]{0,255}\\$?")) {
            throw new BadResource(Messages.text("Check.invalidName", name, what));
        }
        return name;
    }

    /** Checks the name for a new user or group. */
    public static String newAccount(String what, String name) {
        if (!name.matches("[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?")) {
            throw new BadResource(Messages.text("Check.invalidName", name, what));
        }
        return name;
    }

    /** Checks a user or group ID. */
    public static Long id(String field, long number) {
        if (number < 0 || number >= 0xFFFF_FFFFL) {
            throw new BadResource(Messages.text("Check.invalidId", field));
        }
        return number;
    }

    /** The word used in a change to show whether something exists. */
    public static String presence(boolean there) {
        return there ? "present" : "absent";
    }

    /** Checks a field of {@code /etc/passwd}: a colon or a line break would end the field. */
    public static String passwdText(String field, String text) {
        if (text.chars().anyMatch(c -> c == ':' || c < ' ' || c == 0x7f)) {
            throw new BadResource(Messages.text("Check.forbiddenCharacter", field));
        }
        return text;
    }

    /** Parses {@code text} as an IP address; empty if it is not one. Never queries DNS. */
    public static Optional<InetAddress> address(String text) {
        try {
            return ADDRESS.matcher(text).matches() ? Optional.of(InetAddress.getByName(text)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Fails if the node's OS family is not {@code supported}. */
    public static void family(String what, NodeContext node, String... supported) {
        if (!List.of(supported).contains(node.os().family())) {
            throw new BadResource(
                    Messages.text("Check.unsupportedFamily", what, node.os().family(), String.join(", ", supported)));
        }
    }

    /** Checks that {@code texts} can be used as shell words in a script. */
    public static List<String> noNul(List<String> texts) {
        for (String text : texts) {
            if (text.indexOf('\0') >= 0) {
                throw new BadResource(Messages.text("Check.containsNul"));
            }
        }
        return texts;
    }
}
