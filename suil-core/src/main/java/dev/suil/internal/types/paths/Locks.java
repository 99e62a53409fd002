package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** What keeps even root from changing a path: an attribute of {@code chattr}, or a read-only file system. */
public final class Locks extends PerKeySource<String, Locks.Lock> {

    public static final Locks INSTANCE = new Locks();

    private static final int CHUNK = 500;

    private Locks() {
        super("lock");
    }

    /** The state of one path. */
    public enum Lock {
        NONE,
        MISSING,
        IMMUTABLE,
        APPEND_ONLY,
        READ_ONLY
    }

    /** {@code path} can be created, replaced and removed. */
    public static Need open(String path) {
        List<Fact<String, Lock>> way = new ArrayList<>(List.of(new Fact<>(INSTANCE, path)));
        for (String folder = path; !folder.equals("/"); ) {
            folder = Check.parent(folder);
            way.add(new Fact<>(INSTANCE, folder.equals("/") ? folder : folder + "/"));
        }
        return open(way);
    }

    private static Need open(List<Fact<String, Lock>> way) {
        return new Need(
                Set.copyOf(way),
                facts -> obstacle(way, facts).isEmpty(),
                "",
                changed -> changed.source() instanceof Mounts,
                facts -> obstacle(way, facts));
    }

    /** Like {@link #open}, for a resource that changes the path only if {@code applies}. */
    public static Need open(String path, Fact<?, FileState> state, Predicate<FileState> applies) {
        return onlyIf(open(path), state, applies);
    }

    /** The attributes of {@code path} can be changed, if {@code applies}. The folder above does not matter. */
    public static Need openItself(String path, Fact<?, FileState> state, Predicate<FileState> applies) {
        return onlyIf(open(List.of(new Fact<>(INSTANCE, path))), state, applies);
    }

    private static Need onlyIf(Need need, Fact<?, FileState> state, Predicate<FileState> applies) {
        Set<Fact<?, ?>> reads = new HashSet<>(need.reads());
        reads.add(state);
        return new Need(
                reads,
                facts -> !applies.test(facts.get(state)) || need.isMet().test(facts),
                need.missing(),
                need.mayBring(),
                need.found());
    }

    /** Looks at the path, and then at the nearest folder that exists; empty if nothing is in the way. */
    private static String obstacle(List<Fact<String, Lock>> way, Facts facts) {
        Lock own = facts.get(way.get(0));
        if (own != Lock.NONE && own != Lock.MISSING) {
            return text(own, way.get(0).key());
        }
        return way.stream()
                .skip(1)
                .filter(folder -> facts.get(folder) != Lock.MISSING)
                .findFirst()
                .filter(folder -> facts.get(folder) != Lock.NONE)
                .filter(folder -> own != Lock.MISSING || facts.get(folder) != Lock.APPEND_ONLY)
                .map(folder -> text(facts.get(folder), folder.key().replaceFirst("(.)/$", "$1")))
                .orElse("");
    }

    private static String text(Lock lock, String path) {
        return switch (lock) {
            case NONE, MISSING -> "";
            case IMMUTABLE -> Messages.text("Locks.immutable", path);
            case APPEND_ONLY -> Messages.text("Locks.appendOnly", path);
            case READ_ONLY -> Messages.text("Locks.readOnly", path);
        };
    }

    @Override
    public String script(List<String> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(Locks.class, "locks.sh"));
        for (int from = 0; from < keys.size(); from += CHUNK) {
            script.append("suil_locks ")
                    .append(Sh.words(keys.subList(from, Math.min(keys.size(), from + CHUNK))))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    protected Lock read(AnswerReader answer, String key) {
        try {
            return Lock.valueOf(answer.next().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
    }

    @Override
    public Object shown(Lock lock) {
        return lock.name().toLowerCase(Locale.ROOT);
    }
}
