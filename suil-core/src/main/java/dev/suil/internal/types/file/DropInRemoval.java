package dev.suil.internal.types.file;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.lines.DropIns;
import dev.suil.internal.types.removal.Past;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether a drop-in of sshd or sudo that suil created goes whole. */
record DropInRemoval(FileRemoval file) {

    private String path() {
        return file.path();
    }

    /** The names in capitals that the rules of sudo's other files have, each after the name of its file. */
    private Fact<Command, CommandOutput.Output> otherNames() {
        return CommandOutput.of(new Command(
                List.of("grep -sHoE '^[^#]*' /etc/sudoers /etc/sudoers.d/* | awk -F : '{ file = $1; $1 = \"\";"
                        + " for (n = split($0, word, /[^A-Za-z0-9_]+/); n; n--)"
                        + " if (word[n] ~ /^[A-Z][A-Z0-9_]*$/ && word[n] != \"ALL\") print file, word[n] }'"),
                true));
    }

    Set<Fact<?, ?>> reads() {
        return DropIns.isOfSudo(path()) ? Set.of(otherNames()) : Set.of();
    }

    /** An alias of the file that a staying rule uses, and that no declared file defines. */
    Optional<String> neededAlias(String content, Past past, Facts facts) {
        List<String> aliases = DropIns.aliases(content);
        if (aliases.isEmpty()) {
            return Optional.empty();
        }
        Set<String> used = Objects.requireNonNullElse(facts.get(otherNames()).text(), "")
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2
                        && !words[0].equals(path())
                        && !past.going().contains("file " + words[0]))
                .map(words -> words[1])
                .collect(Collectors.toSet());
        return aliases.stream()
                .filter(alias -> used.contains(alias.substring(alias.indexOf(' ') + 1))
                        && !past.declared().contains(alias))
                .findFirst();
    }

    /** @param removal the work that removes the file */
    Work withRisk(Work removal, String content) {
        List<String> lost = DropIns.restrictions(path(), content);
        // A setting can have a secret, so only its keyword is shown.
        return lost.isEmpty()
                ? removal
                : removal.withRisk(Message.of(
                        "Removable.mayWiden",
                        path(),
                        lost.stream()
                                .map(line -> line.split("[\\s=]", 2)[0])
                                .distinct()
                                .collect(Collectors.joining(", "))));
    }

    /** The rows of a drop-in of sshd. Those of sudo follow from its rules. */
    List<AccessChange> access(String content) {
        return DropIns.isOfSshd(path())
                ? DropIns.opening(content).stream()
                        .map(line -> AccessChange.of(AccessChange.Effect.ENDS, Way.RIGHT, "", "sshd " + line))
                        .toList()
                : List.of();
    }
}
