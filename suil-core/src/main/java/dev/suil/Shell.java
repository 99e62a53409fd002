package dev.suil;

import java.io.IOException;

/**
 * Runs scripts on a host, for plans without SSH: with {@code sh -c}, {@code kubectl exec}, a chroot, or a cloud agent.
 *
 * <pre>{@code
 * Shell shell = script -> {
 *     Process process = new ProcessBuilder("kubectl", "exec", "-i", "web-0", "--", "sh").start();
 *     try (OutputStream in = process.getOutputStream()) {
 *         in.write(script.getBytes(UTF_8));
 *     }
 *     return process.getInputStream().readAllBytes();
 * };
 * }</pre>
 */
@FunctionalInterface
public interface Shell {

    /**
     * Runs a read-only script.
     *
     * @param script POSIX sh, to run as root. If possible, write it to the standard input of {@code sh}: Linux limits
     *     an argument to 128 KiB
     * @return everything that it printed on standard output
     * @throws IOException if it cannot be run
     */
    byte[] run(String script) throws IOException;
}
