package dev.suil.resource;

import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.fields.Check;

/** Common prerequisites for {@link Resource#needs}. What earlier resources will create counts as present. */
public final class HostNeeds {

    private HostNeeds() {}

    /** The user must exist. */
    public static Need user(String name) {
        return Needs.user(Check.account("user", name));
    }

    /** The group must exist. */
    public static Need group(String name) {
        return Needs.group(Check.account("group", name));
    }

    /** The path must exist. */
    public static Need exists(String path) {
        return Needs.exists(Check.path(path));
    }

    /** The folder that contains the path must exist. */
    public static Need folderOf(String path) {
        return Needs.folderOf(Check.path(path));
    }

    /** The program must be on the search path. */
    public static Need program(String name) {
        return Needs.program(name);
    }
}
