package dev.suil.internal.workspace;

import java.io.File;
import java.util.List;

/** The names that are valid in a workspace. Other names are rejected before they become part of a path. */
public final class Names {

    /** Names that no module can have, because these keys of a layer have another meaning. */
    public static final List<String> RESERVED = List.of("role", "modules", "labels", "deployment");

    private Names() {}

    /** Checks a node name: letters, digits, {@code -} and {@code .}, not starting with {@code -} or {@code .}. */
    public static boolean isNode(String name) {
        return isName(name, "-.");
    }

    /** Checks a role or label name: letters, digits and {@code _-.}, not starting with {@code -} or {@code .}. */
    public static boolean isName(String name) {
        return isName(name, "_-.");
    }

    /** Checks a module name: like {@link #isName}, but not one of {@link #RESERVED}. */
    public static boolean isModule(String name) {
        return isName(name) && !RESERVED.contains(name);
    }

    /** Checks for a relative path, with {@code /} between names, and without {@code .} or {@code ..}. */
    public static boolean isFilePath(String path) {
        if (path.indexOf('\\') >= 0 || path.indexOf('\0') >= 0) {
            return false;
        }
        String parts = "/" + path + "/";
        return !parts.contains("//") && !parts.contains("/./") && !parts.contains("/../");
    }

    /** Like {@link #isFilePath}, but a name may have a backslash where that separates nothing, as those of a copied folder can. */
    public static boolean isPathOnDisk(String path) {
        return isFilePath(File.separatorChar == '/' ? path.replace('\\', '_') : path);
    }

    /** Checks an OS fact value: letters, digits and {@code ._+~-}, starting with a letter or digit. */
    public static boolean isOsValue(String value) {
        return !value.isEmpty() && isAlphanumeric(value.charAt(0)) && isName(value, "._+~-");
    }

    private static boolean isName(String name, String besides) {
        if (name.isEmpty() || name.charAt(0) == '-' || name.charAt(0) == '.') {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!isAlphanumeric(c) && besides.indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAlphanumeric(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
    }
}
