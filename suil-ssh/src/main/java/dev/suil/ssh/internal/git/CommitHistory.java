package dev.suil.ssh.internal.git;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Asks Git whether the checkout of a workspace has a commit in its history. */
public final class CommitHistory {

    private CommitHistory() {}

    /** False also if the workspace is not in Git, or its history is cut off before that commit. */
    public static boolean contains(Path workspace, String commit) {
        if (!commit.matches("[0-9a-f]{40,64}")) {
            return false;
        }
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("GIT_SSH_COMMAND", "false");
        environment.put("GIT_NO_LAZY_FETCH", "1");
        try {
            new GitProgram(environment).run(workspace, "merge-base", "--is-ancestor", commit, "HEAD");
            return true;
        } catch (GitProgram.GitException e) {
            return false;
        }
    }
}
