package dev.suil.ssh.internal.nix;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of a flake that has systems.
 *
 * @param output the reference and the output, as Nix takes them
 * @param folder the folder that a relative reference starts from
 * @param quietRead where the flake's own files read this machine in a way that pure evaluation answers with nothing
 *     instead of an error; empty if they do not
 */
record NixFlake(String output, Path folder, Optional<String> quietRead) {

    /** The variables that nixpkgs reads are left out: they are the personal settings that a flake must not see. */
    private static final Pattern QUIET_READ =
            Pattern.compile("\\b(?:getEnv|maybeEnv)\\b(?!\\s*\"(?:HOME|NIX_PATH|NIXPKGS_\\w+)\")(?: *\"\\w+\")?"
                    + "|\\bpathExists[ (]+\"?[/~][\\w./-]+\"?");

    /** Older versions of Nix do not encode the path of a Git repository, so they fail if it has a space. */
    private static final Pattern BAD_URL = Pattern.compile("'file://(/[^?]*)(\\?[^']*)?' is not a valid URL");

    /** Looks at the flake that the field {@code flake} names. If Nix rejects it, the evaluation reports why. */
    static NixFlake of(NixProgram program, String flake, Path folder) {
        String[] parts = flake.split("#", 2);
        String attribute = "#" + (parts.length == 2 ? parts[1] : "nixosConfigurations");
        try {
            String metadata = program.run(command(folder, "flake", "metadata", "--json", parts[0]));
            Path source =
                    Path.of(new JsonMapper().readTree(metadata).path("path").asText());
            boolean stored = source.isAbsolute() && Files.isDirectory(source);
            return new NixFlake(parts[0] + attribute, folder, quietRead(stored ? source : folder, Path.of("")));
        } catch (NixException | JsonProcessingException e) {
            Matcher url = BAD_URL.matcher(String.valueOf(e.getMessage()));
            return url.find() && !flake.startsWith("git+file:")
                    ? of(
                            program,
                            "git+file:." + Objects.requireNonNullElse(url.group(2), "") + attribute,
                            Path.of(url.group(1)))
                    : new NixFlake(parts[0] + attribute, folder, Optional.empty());
        }
    }

    /** Prepares the evaluation. Parallel processes would wait for each other's cache, which {@code --apply} skips. */
    ProcessBuilder evaluation() {
        return command(folder, "eval", "--no-eval-cache", output);
    }

    /** A flake must have a complete lock file: otherwise two runs could build different systems. */
    private static ProcessBuilder command(Path folder, String... words) {
        ProcessBuilder nix = NixProgram.nix(words).directory(folder.toFile());
        nix.command().add("--no-update-lock-file");
        return nix;
    }

    private static Optional<String> quietRead(Path source, Path relative) {
        Path path = source.resolve(relative);
        try {
            if (Files.isRegularFile(path) && path.toString().endsWith(".nix")) {
                Matcher read = QUIET_READ.matcher(Files.readString(path, StandardCharsets.ISO_8859_1));
                return read.find()
                        ? Optional.of(Messages.text("NixFlake.readsMachine", relative, read.group()))
                        : Optional.empty();
            } else if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) || isNixpkgs(path)) {
                return Optional.empty();
            }
            try (Stream<Path> entries = Files.list(path)) {
                List<Path> names = entries.map(Path::getFileName).sorted().toList();
                return names.stream()
                        .flatMap(name -> quietRead(source, relative.resolve(name)).stream())
                        .findFirst();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isNixpkgs(Path folder) {
        return Files.exists(folder.resolve("pkgs/top-level/impure.nix"));
    }
}
