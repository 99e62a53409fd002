package dev.suil.internal.types.removal;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object that a type's own shell functions find and remove. If {@code exists} fails, the object may be absent, or its
 * server may be down. So the host remembers the answer from just before suil created it, and compares later ones.
 *
 * @param absence that answer; empty if it is not known, and null while the object is declared
 * @param backup how it returns after a failed apply; null if it cannot
 */
public record ScriptedObject(
        String code, List<String> arguments, @Nullable String absence, Backups.@Nullable Script backup)
        implements Removable {

    /** From here on, a status is one of sysexits.h, a timeout, a missing program or a signal. */
    private static final int CANNOT_ASK = 64;

    private static final Pattern NO_SERVER = Pattern.compile(
            "(?i)\\b(connect(ion|ing)?|refused|denied|timed out|timeout|unavailable|unreachable|not running|down)\\b");
    private static final Pattern NOT_THERE = Pattern.compile("(?i)no such|not found|not exist");

    public ScriptedObject(String code, List<String> arguments) {
        this(code, arguments, null, null);
    }

    /** The backup of {@code removal}'s claim, as the host stores it; empty if it has none. */
    public static String storedBackup(Removal removal, Footprint footprint) {
        List<Claim> scripted = footprint.claims().stream()
                .filter(claim -> claim.removal().kind().equals(removal.kind()))
                .toList();
        List<String> names = scripted.stream()
                .filter(claim -> claim.removal().equals(removal))
                .map(Claim::toString)
                .toList();
        // A type with one object may save it under a second claim.
        return Stream.concat(
                        footprint.claims().stream().filter(claim -> names.contains(claim.toString())),
                        footprint.claims().stream().filter(claim -> scripted.size() == 1))
                .map(Claim::backup)
                .filter(Backups.Script.class::isInstance)
                .map(Backups.Script.class::cast)
                .limit(1)
                .flatMap(script -> Stream.concat(
                        Stream.of(String.valueOf(script.late()), script.code()), script.arguments().stream()))
                .collect(Collectors.joining("\0"));
    }

    @Override
    public Removable asLeftover(String absence, String left) {
        List<String> words = List.of(left.split("\0", -1));
        return new ScriptedObject(
                code,
                arguments,
                absence,
                words.size() < 2
                        ? null
                        : new Backups.Script(
                                words.get(1), words.subList(2, words.size()), Boolean.parseBoolean(words.get(0))));
    }

    private String call(String function) {
        return code + "\n" + function + " " + Sh.words(arguments) + "\n";
    }

    private Fact<Command, ExistsAnswers.Reply> exists() {
        return new Fact<>(ExistsAnswers.INSTANCE, new Command(List.of(call("exists")), true));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(exists());
    }

    @Override
    public boolean hasUnseenChanges(String note) {
        return true;
    }

    @Override
    public Optional<String> note(Facts facts) {
        ExistsAnswers.Reply reply = facts.get(exists());
        if (reply.status() == 0) {
            return Optional.of("exists");
        } else if (!meansAbsent(reply)) {
            throw new PlanException(Messages.text("ScriptedThing.noAnswer", reply.status()));
        }
        return Optional.empty();
    }

    private boolean meansAbsent(ExistsAnswers.Reply reply) {
        String words = reply.errors();
        for (String argument : arguments) {
            words = words.replaceAll("(?<!\\w)" + Pattern.quote(argument) + "(?!\\w)", "");
        }
        if (reply.status() >= CANNOT_ASK || NO_SERVER.matcher(words).find()) {
            return false;
        }
        boolean saysSo =
                !words.equals(reply.errors()) && NOT_THERE.matcher(words).find();
        return absence == null || saysSo || signature(reply).equals(absence.isEmpty() ? "1" : absence);
    }

    @Override
    public String absence(Facts facts) {
        return signature(facts.get(exists()));
    }

    /** Numbers, such as times, do not count. The digest is short, so that it gives away nothing of the output. */
    private static String signature(ExistsAnswers.Reply reply) {
        String words = reply.errors().replaceAll("[0-9]", "");
        return reply.status()
                + (words.isEmpty() ? "" : " " + Bytes.of(words).sha256().substring(0, 4));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (!past.created()) {
            return Verdict.DONE;
        }
        return Verdict.remove(new Work(
                List.of(StepChange.of("exists", "true", "false")),
                List.of(Operation.of(Messages.text("Operation.remove", name()), call("remove"))),
                Map.of(exists(), new ExistsAnswers.Reply(1, "")),
                true));
    }

    private String name() {
        return String.join(" ", arguments);
    }

    @Override
    public Footprint footprint() {
        Claim claim = Claim.of("removal of", name());
        return Footprint.of(backup == null ? claim : claim.saved(backup));
    }
}
