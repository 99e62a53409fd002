package dev.suil.cli.leaks;

import dev.suil.cli.Main;
import dev.suil.cli.process.ProcessContext;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Runs a command in its own process, and then writes a heap dump of all live objects. */
public final class HeapAfterRun {

    private HeapAfterRun() {}

    /** @param args the file for the dump, then the command */
    public static void main(String[] args) throws Exception {
        List<String> command = Arrays.asList(args).subList(1, args.length);
        int exit = Main.run(
                command,
                new ProcessContext(
                        InputStream.nullInputStream(),
                        System.out,
                        System.err,
                        System.getenv(),
                        Path.of("").toAbsolutePath(),
                        false));
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        server.invoke(
                new ObjectName("com.sun.management:type=HotSpotDiagnostic"),
                "dumpHeap",
                new Object[] {args[0], true},
                new String[] {"java.lang.String", "boolean"});
        System.exit(exit);
    }
}
