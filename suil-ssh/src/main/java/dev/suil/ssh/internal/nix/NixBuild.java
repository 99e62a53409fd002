package dev.suil.ssh.internal.nix;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.nixos.BuiltSystem;
import dev.suil.internal.types.nixos.NixosHosts;
import dev.suil.internal.types.nixos.SwitchInhibitors;
import dev.suil.resource.Sh;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds derivations. The results are protected from garbage collection until {@code program} is closed. */
public record NixBuild(NixProgram program) {

    private static final Pattern DERIVATION = Pattern.compile("/nix/store/[^'\\s]+\\.drv");
    private static final Pattern PLANNED =
            Pattern.compile("th(?:is|ese ([0-9]{1,9})) (?:derivation|path)s? will be .*");
    private static final Pattern STARTED =
            Pattern.compile("(building|copying path) '/nix/store/[a-z0-9]{32}-([^']+?)(?:\\.drv)?'.*");

    /** Matches errors that are only a consequence of another error. */
    private static final Pattern CONSEQUENCE =
            Pattern.compile("\\Aerror: (build of '|[0-9]+ dependencies of)|Reason: [0-9]+ dependenc");

    /**
     * Builds all derivations in one process, and continues after failures.
     *
     * @return for each derivation that failed, the errors that caused the failure, with the end of their logs
     */
    public Map<String, List<String>> build(Set<String> derivations, Consumer<String> progress) {
        ProcessBuilder nix = new ProcessBuilder("nix-store", "--realise", "--keep-going", "--no-build-output");
        nix.command()
                .addAll(List.of(
                        "--option",
                        "log-lines",
                        "25",
                        "--add-root",
                        program.file().toString()));
        nix.command().addAll(derivations);
        try {
            program.run(nix, counting(progress));
            return Map.of();
        } catch (NixException e) {
            List<String> causes = Stream.of(e.errors().split("\n(?=error:)"))
                    .filter(error -> !CONSEQUENCE.matcher(error).find())
                    .toList();
            Map<String, List<String>> failed = new LinkedHashMap<>();
            for (String derivation : derivations) {
                if (!isBuilt(derivation)) {
                    List<String> own = causesOf(derivation, causes);
                    failed.put(derivation, own.isEmpty() ? List.of(e.errors()) : own);
                }
            }
            return failed;
        }
    }

    private static Consumer<String> counting(Consumer<String> progress) {
        AtomicInteger total = new AtomicInteger();
        AtomicInteger done = new AtomicInteger();
        return line -> {
            Matcher planned = PLANNED.matcher(line);
            Matcher started = STARTED.matcher(line);
            if (planned.matches()) {
                total.addAndGet(planned.group(1) == null ? 1 : Integer.parseInt(planned.group(1)));
            } else if (started.matches()) {
                int number = done.incrementAndGet();
                int all = Math.max(number, total.get());
                progress.accept(
                        started.group(1).equals("building")
                                ? Messages.text("NixBuild.building", started.group(2), number, all)
                                : Messages.text("NixBuild.fetching", started.group(2), number, all));
            } else if (line.startsWith("waiting")) {
                progress.accept(line);
            }
        };
    }

    private boolean isBuilt(String derivation) {
        try {
            for (String output : store("--query", "--outputs", derivation)) {
                store("--check-validity", output);
            }
            return true;
        } catch (NixException e) {
            return false;
        }
    }

    private List<String> causesOf(String derivation, List<String> causes) {
        try {
            List<String> needed = store("--query", "--requisites", derivation);
            return causes.stream()
                    .filter(cause -> DERIVATION
                            .matcher(cause)
                            .results()
                            .limit(1)
                            .anyMatch(named -> needed.contains(named.group())))
                    .toList();
        } catch (NixException e) {
            return causes;
        }
    }

    private List<String> store(String... words) throws NixException {
        ProcessBuilder nix = new ProcessBuilder("nix-store");
        nix.command().addAll(List.of(words));
        return program.run(nix).lines().toList();
    }

    /** Describes the system that was built at {@code path}. */
    public BuiltSystem system(String path) throws NixException {
        if (!Files.exists(Path.of(path, "bin/switch-to-configuration"))) {
            throw new NixException(Messages.text("NixBuild.notASystem", path));
        }
        Map<String, Long> closure = new TreeMap<>();
        // Hosts share most of their paths, so each path is stored in memory only once.
        program.run(NixProgram.nix("path-info", "--recursive", "--size", path))
                .lines()
                .map(line -> line.split("\\s+"))
                .forEach(words -> closure.put(words[0].intern(), Long.valueOf(words[1])));
        String boot = program.run(new ProcessBuilder("sh", "-c", NixosHosts.boot() + "suil_boot " + Sh.quote(path)));
        return new BuiltSystem(path, boot.lines().toList(), inhibitors(path), Collections.unmodifiableMap(closure));
    }

    private static SwitchInhibitors inhibitors(String system) throws NixException {
        Path file = Path.of(system, "switch-inhibitors");
        try {
            return Files.isRegularFile(file) ? SwitchInhibitors.parse(Files.readString(file)) : SwitchInhibitors.NONE;
        } catch (IOException e) {
            throw new NixException(file + ": " + e.getMessage());
        }
    }
}
