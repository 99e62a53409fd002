package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Optional;

/**
 * Names one setting of SELinux.
 *
 * @param kind the word of {@code semanage}: {@code boolean}, {@code port} or {@code fcontext}
 * @param name a boolean, a port or range of ports, or a pattern of paths
 * @param variant the protocol of a port; {@code all} or the letter for a kind of file; empty for a boolean
 */
record SelinuxKey(String kind, String name, String variant) {

    static final String BOOLEAN = "boolean";
    static final String PORT = "port";
    static final String FILES = "fcontext";

    private static final String SPECIAL = ".^$?*+|[](){}\\";

    ResourceId id() {
        String suffix = variant.isEmpty() || variant.equals("all") ? "" : kind.equals(PORT) ? "/" : " -";
        return new ResourceId("selinux_" + kind, suffix.isEmpty() ? name : name + suffix + variant);
    }

    /** The first arguments of {@code suil_set}. */
    List<String> words() {
        return List.of(kind, name, variant, kind.equals(FILES) ? top() : "");
    }

    /** The path at or below which all matches of the pattern are. */
    String top() {
        return root().orElseGet(() -> {
            String start = name.replaceAll("\\([^()]*\\)", "").contains("|") ? "/" : literalStart(name);
            // In /srv/?www the last slash is optional.
            String sure = name.matches(".*/[?*{].*") ? start.replaceFirst("/$", "") : start;
            return sure.substring(0, Math.max(0, sure.lastIndexOf('/'))).replaceFirst("^$", "/");
        });
    }

    /** The path, if the pattern is just that path, with or without everything below it. */
    Optional<String> root() {
        String path = name.replaceFirst("\\(/\\.\\*\\)\\?$", "");
        String literal = literalStart(path);
        return kind.equals(FILES) && literal.equals(path.replaceAll("\\\\(\\W)", "$1")) && !literal.isEmpty()
                ? Optional.of(literal)
                : Optional.empty();
    }

    private static String literalStart(String pattern) {
        StringBuilder start = new StringBuilder();
        for (int at = 0; at < pattern.length(); at++) {
            char next = pattern.charAt(at);
            if (next == '\\' && pattern.substring(at + 1).matches("\\W.*")) {
                next = pattern.charAt(++at);
            } else if (SPECIAL.indexOf(next) >= 0) {
                break;
            }
            start.append(next);
        }
        return start.toString();
    }

    /** Checks the field {@code type}, and returns it; empty if the setting is absent. */
    static String type(Optional<String> type, boolean absent, String example) {
        if (absent) {
            return "";
        }
        String given = type.orElseThrow(() -> new BadResource(Messages.text("SelinuxKey.needsType", example)));
        if (!given.matches("[A-Za-z][A-Za-z0-9_.-]*")) {
            throw new BadResource(Messages.text("SelinuxKey.invalidType", given, example));
        }
        return given;
    }
}
