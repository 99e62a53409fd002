package dev.suil.internal.types.facts;

import dev.suil.internal.support.text.Bundled;

/**
 * Shell functions for folders controlled by other users, who can replace any entry in them at any moment. Scripts that
 * read or change files must use these functions.
 */
public final class OtherUsers {

    /**
     * {@code suil_enter PATH} changes to a folder. It follows links only if no other user can change them.
     * {@code suil_down NAME} changes to a folder in the current one, and follows no link. {@code suil_own FOLDER}
     * succeeds if only root and the current user can write there. {@code suil_open NAME} opens a file in the current
     * folder as descriptor 9, and follows no link. If a link is refused, the shell exits with status 3 and a message.
     */
    public static final String ENTER = Bundled.script(OtherUsers.class, "enter.sh");

    /**
     * For files that may be links themselves. {@code suil_real PATH} prints the path that such a link resolves to, and
     * {@code suil_read PATH} prints the file there. Both refuse links that another user can change.
     */
    public static final String FOLLOW = Bundled.script(OtherUsers.class, "follow.sh");

    /**
     * {@code suil_as USER COMMAND} runs a command as a user in this folder and session. The command ends when the
     * script does.
     */
    public static final String AS = Bundled.script(OtherUsers.class, "as-user.sh");

    /**
     * {@code suil_in_tree COMMAND} runs a command in the Git tree in the current folder, as the user who owns the tree:
     * git runs programs that the tree's configuration names. If the tree belongs to the current user but others can
     * write to its {@code .git}, the function fails.
     *
     * <p>git uses absolute paths. If another user can replace a parent folder of a root-owned tree, git works at a path
     * that only git can see.
     */
    public static final String IN_TREE = AS + Bundled.script(OtherUsers.class, "in-tree.sh");

    private OtherUsers() {}
}
