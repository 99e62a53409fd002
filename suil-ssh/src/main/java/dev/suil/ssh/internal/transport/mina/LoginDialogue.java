package dev.suil.ssh.internal.transport.mina;

import org.apache.sshd.client.auth.keyboard.UserInteraction;
import org.apache.sshd.client.session.ClientSession;
import org.jspecify.annotations.Nullable;

/**
 * Takes what a host says and asks during a login.
 *
 * @param password null if the host must not get one
 */
record LoginDialogue(Attempt attempt, @Nullable LazyPassword password) implements UserInteraction {

    /** A host can send any number of banners. */
    private static final int KEPT = 4096;

    @Override
    public boolean isInteractionAllowed(ClientSession session) {
        return true;
    }

    @Override
    public void welcome(ClientSession session, String banner, String language) {
        String all = attempt.banner + "\n" + banner;
        attempt.banner = all.substring(Math.max(0, all.length() - KEPT));
    }

    /** Handles {@code keyboard-interactive} authentication. Responds only to a single prompt with echo turned off. */
    @Override
    public String @Nullable [] interactive(
            ClientSession session, String name, String instruction, String language, String[] prompts, boolean[] echo) {
        if (!instruction.isBlank()) {
            welcome(session, instruction, language);
        }
        String answer = password == null || prompts.length != 1 || echo[0] ? null : password.get();
        return answer == null ? null : new String[] {answer};
    }

    @Override
    public @Nullable String getUpdatedPassword(ClientSession session, String prompt, String language) {
        return null;
    }
}
