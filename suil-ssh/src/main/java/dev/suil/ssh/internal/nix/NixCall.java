package dev.suil.ssh.internal.nix;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.nio.file.Path;
import java.util.List;

/** Applies a Nix function to the value of a file or a flake, in a process of its own. Thread-safe. */
record NixCall(NixProgram program) {

    private static final JsonMapper MAPPER = new JsonMapper();

    /** Prepares the evaluation of {@code file}. */
    static ProcessBuilder ofFile(Path file) {
        ProcessBuilder nix = NixProgram.nix("eval", "--expr", "import (/. + builtins.getEnv \"SUIL_NIX_FILE\")");
        nix.environment().put("SUIL_NIX_FILE", file.toAbsolutePath().toString());
        return nix;
    }

    /** {@code text} as a Nix string. */
    static String quoted(String text) {
        return '"' + text.replaceAll("[\\\\\"$]", "\\\\$0") + '"';
    }

    /** Returns the result of {@code function} for the value that {@code nix} evaluates. */
    JsonNode apply(ProcessBuilder nix, String function, boolean pure) throws NixException {
        nix.command().addAll(List.of(pure ? "--pure-eval" : "--impure", "--json", "--apply", function));
        try {
            return MAPPER.readTree(run(nix));
        } catch (JsonProcessingException e) {
            throw new NixException(e.getOriginalMessage());
        }
    }

    /** Nix gives up if another evaluation is just creating one of its databases. */
    private String run(ProcessBuilder nix) throws NixException {
        try {
            return program.run(nix);
        } catch (NixException e) {
            if (!e.errors().contains(".sqlite' is busy")) {
                throw e;
            }
            return program.run(nix);
        }
    }
}
