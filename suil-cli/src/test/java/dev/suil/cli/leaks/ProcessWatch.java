package dev.suil.cli.leaks;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Searches the arguments and environments of all processes repeatedly, until it is stopped. The test hosts run on this
 * machine, so their processes are searched too.
 */
public final class ProcessWatch {

    private static final long PAUSE_NANOS = 15_000_000;

    private final Needles needles;
    private final Set<String> found = new TreeSet<>();
    private final Thread thread = new Thread(this::watch, "process-watch");
    private final String here = Objects.requireNonNull(namespace("self"));
    private volatile boolean closed;
    private long texts;
    private long bytes;
    private long elsewhere;
    private long bytesElsewhere;

    public ProcessWatch(Needles needles) {
        this.needles = needles;
        thread.setDaemon(true);
        thread.start();
    }

    private void watch() {
        while (!closed) {
            String[] processes = new File("/proc").list((folder, name) -> Character.isDigit(name.charAt(0)));
            for (String process : processes == null ? new String[0] : processes) {
                boolean other = !here.equals(namespace(process));
                look(process, "cmdline", other);
                look(process, "environ", other);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void look(String process, String file, boolean other) {
        try {
            byte[] content = Files.readAllBytes(Path.of("/proc", process, file));
            texts++;
            bytes += other ? 0 : content.length;
            elsewhere += other ? 1 : 0;
            bytesElsewhere += other ? content.length : 0;
            for (String secret : needles.in(content)) {
                found.add(secret + " in " + file + " of a process" + (other ? " on the node" : ""));
            }
        } catch (IOException e) {
            return; // the process has ended
        }
    }

    /** The PID namespace of a process. Host processes are in a different namespace from this process. */
    private static String namespace(String process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", process, "ns/pid")).toString();
        } catch (IOException e) {
            return "";
        }
    }

    /** Adds the results to {@code findings}. Call it after {@link #stop}. */
    public void report(Findings findings) {
        findings.add("arguments and environments of processes here", texts - elsewhere, bytes, found);
        findings.add("arguments and environments of processes on the node", elsewhere, bytesElsewhere, Set.of());
    }

    /** The number of searched locations that belong to host processes. */
    public long onNodes() {
        return elsewhere;
    }

    /** Stops the search. */
    public void stop() throws InterruptedException {
        closed = true;
        thread.join();
    }
}
