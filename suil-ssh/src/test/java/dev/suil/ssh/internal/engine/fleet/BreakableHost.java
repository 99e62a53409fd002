package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.resource.Sh;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Connector;
import dev.suil.ssh.Exec;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.shell.ShellConnection;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host in a scratch folder whose applies can be broken at any operation. */
final class BreakableHost implements Connector {

    /** What replaces the call of an operation in the shell of the apply. {@code OTHERS} is what others do just then. */
    enum Break {
        /** The operation, handler or check fails. */
        FAIL("OTHERS\nop_script='exit 1'\nrun"),
        /** suil is killed. The operation ends, and its change stays. */
        KILL("run >/dev/null\nOTHERS\nexit"),
        /** suil is killed, and the host undoes the apply by itself. */
        UNDO("run >/dev/null\nOTHERS\nexit"),
        /** The shell on the host is killed before it learns the result. */
        CRASH("op_script=\"($op_script\n); kill -KILL $$\"\nrun");

        private final String script;

        Break(String script) {
            this.script = script;
        }
    }

    final Path folder;
    final Path root;
    final List<RunEvent> events = new ArrayList<>();

    /** The program that runs commands on the host, with the arguments {@code -c COMMAND}. */
    String login = "/bin/sh";

    private int operations;

    private int broken = -1;
    private String instead = "";

    BreakableHost(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.root = folder.resolve("root");
        shell(folder, """
          mkdir -p root bin workspace/data/nodes workspace/data/roles workspace/modules/m
          echo 'role: web' >workspace/data/nodes/a.yaml
          echo 'modules: [m]' >workspace/data/roles/web.yaml
          for name in sync systemctl busctl logger; do echo '#!/bin/sh' >bin/$name; chmod +x bin/$name; done
          """);
    }

    /** Applies a module with pruning, and expects success. */
    void apply(String module) throws IOException {
        assertThat(run(module, false).ok()).as(message()).isTrue();
    }

    /** Applies a module, and breaks the operation with this number. */
    void apply(String module, Break how, int operation, String others) throws IOException {
        broken = operation;
        instead = how.script.replace("OTHERS", "(cd " + root + " 2>/dev/null || exit\n" + others + "\n) </dev/null");
        run(module, how == Break.UNDO);
        broken = -1;
        if (how == Break.UNDO) {
            onHost("for undo in ${SUIL_NODE_STATE:-/var/lib/suil}/undo.*/undo.sh; do [ ! -e $undo ] || sh $undo "
                    + (login.equals("/bin/sh") ? "start" : "watch 0 1") + "; done");
        }
    }

    RunResult run(String module, boolean confirm) throws IOException {
        Path workspace = folder.resolve("workspace");
        Files.writeString(workspace.resolve("modules/m/module.yaml"), module);
        Files.writeString(
                workspace.resolve("data/common.yaml"),
                "deployment: {sudo: no, workspace: w, prune: yes, confirm: " + (confirm ? 600 : 0) + "}");
        events.clear();
        operations = 0;
        return SuilRun.of(
                        Suil.open(workspace, WorkspaceOptions.defaults().withCache(folder.resolve("cache"))),
                        Run.all(),
                        RunSetup.defaults().withConnector(this))
                .apply(events::add);
    }

    /** A module with these items and handlers. {@code ROOT} in them is the folder of the host. */
    String module(String handlers, String... items) {
        return (Stream.of(items).map(item -> "{" + item + "}").collect(Collectors.joining(", ", "resources: [", "]\n"))
                        + "handlers: {" + handlers + "}")
                .replace("ROOT/..", folder.toString())
                .replace("ROOT", root.toString());
    }

    /** Why the last apply failed. */
    String message() {
        return events.stream()
                .map(event -> event instanceof Events.NodeEnded ended ? ended.message() : null)
                .filter(Objects::nonNull)
                .collect(Collectors.joining());
    }

    String onHost(String script) throws IOException {
        return shell(folder, login + " -c " + Sh.quote(script));
    }

    /** Runs a script, which must succeed, and returns its output. */
    static String shell(Path folder, String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", "umask 022\n" + script).directory(folder.toFile());
        builder.environment().put("SUIL_NODE_STATE", folder + "/state");
        builder.environment().put("PATH", folder + "/bin:" + System.getenv("PATH"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }

    @Override
    public Connection connect(String node, String host) {
        Connection real = new ShellConnection("/bin/sh", login, folder.resolve("state"))
                .with("PATH", folder + "/bin:" + System.getenv("PATH"));
        return with(
                Connection.class,
                real,
                "exec",
                exec -> with(Exec.class, (Exec) exec, "stdin", in -> breaking((OutputStream) in)));
    }

    private OutputStream breaking(OutputStream shell) {
        return new FilterOutputStream(shell) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                String text = new String(bytes, from, length, StandardCharsets.ISO_8859_1);
                if (text.endsWith("\nrun\n") && operations++ == broken) {
                    text = text.substring(0, text.length() - "run\n".length()) + instead + "\n";
                }
                out.write(text.getBytes(StandardCharsets.ISO_8859_1));
            }
        };
    }

    /** Returns {@code real} with another result for one method. */
    private static <T> T with(Class<T> type, T real, String name, UnaryOperator<Object> change) {
        return type.cast(java.lang.reflect.Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    return method.getName().equals(name) ? change.apply(result) : result;
                }));
    }
}
