package dev.suil.internal.types.packages;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What apt would do to install new packages, by its simulation. If that fails with the host's index, a new index is
 * fetched only for this answer. If none can be fetched, no package counts as missing.
 *
 * <p>A simulation takes half a second, so it is asked for only after a first plan has shown what is to be installed.
 */
public final class AptTrials extends PerKeySource<AptTrials.Key, AptTrials.Outcome> {

    public static final AptTrials INSTANCE = new AptTrials();

    private static final Pattern SOURCE_FILE =
            Pattern.compile("/etc/apt(/.*)?|/var/lib/(apt|dpkg)/.*|.*/(Packages[.a-z0-9]*|(In)?Release)|.*[.]deb");
    private static final Pattern SOURCE_PACKAGE = Pattern.compile("keyring|release|repo|source|\\bapt\\b|debian");

    private AptTrials() {
        super("package.apt-trial");
    }

    /**
     * @param words the names, with their versions if they have any
     * @param latest whether installed packages are upgraded
     * @param options the options for apt, as one shell word; may be empty
     * @param earlier the words of the transactions that run before it
     */
    public record Key(List<String> words, boolean latest, String options, List<String> earlier) {
        @Override
        public String toString() {
            return String.join(" ", words);
        }
    }

    /**
     * @param missing the names that no repository has
     * @param removed the installed packages that apt would remove
     * @param causes pairs of a new package and one that it removes, with a space between them
     * @param installed the packages that apt would install or upgrade
     * @param unsolvable the message if apt cannot solve the request; else empty
     */
    public record Outcome(
            List<String> missing,
            List<String> removed,
            List<String> causes,
            List<String> installed,
            String unsolvable) {}

    /** Empty unless apt installs the packages from a repository. */
    static Optional<Fact<Key, Outcome>> of(PackageResource packages) {
        PackageState wanted = packages.wanted();
        if (packages.manager() != Apt.INSTANCE
                || wanted instanceof PackageState.Absent
                || packages.options().url().isPresent()) {
            return Optional.empty();
        }
        List<String> words = packages.names().stream()
                .map(name ->
                        wanted instanceof PackageState.Version exact ? Apt.INSTANCE.word(name, exact.version()) : name)
                .toList();
        return Optional.of(new Fact<>(
                INSTANCE,
                new Key(
                        words,
                        wanted instanceof PackageState.Latest,
                        AptScripts.aptOptions(packages.options()),
                        List.of())));
    }

    /** The repositories must have the packages, and apt must be able to install them. */
    static Need need(Fact<Key, Outcome> trial) {
        return new Need(
                Set.of(trial),
                facts -> facts.get(trial).missing().isEmpty()
                        && facts.get(trial).unsolvable().isEmpty(),
                "",
                changed -> false,
                facts -> facts.get(trial).missing().isEmpty()
                        ? facts.get(trial).unsolvable()
                        : Messages.text(
                                "AptTrials.missing",
                                String.join(", ", facts.get(trial).missing())));
    }

    /** The packages that the installation removes, as far as that is known, unless an earlier change has removed them. */
    static List<String> removed(PackageResource packages, Facts facts) {
        return of(packages).filter(facts::has).stream()
                .flatMap(trial -> facts.get(trial).removed().stream())
                .filter(other -> {
                    Fact<?, PackageStatus> status = Apt.INSTANCE.fact(other, null);
                    return !facts.has(status) || facts.get(status).installed();
                })
                .toList();
    }

    /** The packages that had to go for {@code name}, by the simulations of this run. */
    static List<String> displacedBy(String name, Facts facts) {
        return facts.all().stream()
                .filter(AptTrials::isTrial)
                .flatMap(trial -> AnswerReader.marked(name + " ", ((Outcome) facts.get(trial)).causes()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    public static boolean isTrial(Fact<?, ?> fact) {
        return fact.source() instanceof AptTrials;
    }

    /** Whether only a change of the repositories can meet {@code need}. */
    public static boolean decides(Need need) {
        return need.reads().stream().anyMatch(AptTrials::isTrial);
    }

    /** Whether the repositories may offer other packages after {@code plan}. Services and most packages add none. */
    public static boolean mayChangeRepositories(Resource resource, Work plan) {
        if (resource instanceof PackageResource packages) {
            return packages.options().url().isPresent()
                    || packages.names().stream().anyMatch(SOURCE_PACKAGE.asPredicate());
        }
        List<Claim> claims = resource.footprint().claims();
        boolean known = !claims.isEmpty()
                && claims.stream().allMatch(claim -> Set.of("package", "unit").contains(claim.kind()));
        return (plan.unforeseen() && !known)
                || plan.predicted().keySet().stream().anyMatch(Needs::bringsFiles)
                || claims.stream().map(Claim::name).anyMatch(SOURCE_FILE.asMatchPredicate());
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(AptIndex.read() + AptIndex.cache()
                + Bundled.script(AptTrials.class, "apt-trials.sh") + "suil_transactions() {\n:\n");
        for (Key key : keys) {
            script.append("suil_transaction " + key.latest() + " ''" + key.options() + " "
                    + Sh.quote(String.join(" ", key.earlier())) + " " + Sh.words(key.words()) + "\n");
        }
        return script + "}\nsuil_simulate\n";
    }

    @Override
    protected Outcome read(AnswerReader answer, Key key) {
        List<String> lines = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            if (!line.matches("(missing|removes|cause|installs|unmet) .+")) {
                throw answer.wrong();
            }
            lines.add(line);
        }
        List<String> removed = AnswerReader.marked("removes ", lines);
        String unmet = String.join("; ", AnswerReader.marked("unmet ", lines));
        return new Outcome(
                AnswerReader.marked("missing ", lines),
                removed,
                AnswerReader.marked("cause ", lines).stream()
                        .filter(pair -> removed.contains(pair.substring(pair.indexOf(' ') + 1)))
                        .toList(),
                AnswerReader.marked("installs ", lines),
                unmet.isEmpty() ? "" : Messages.text("AptTrials.unsolvable", key, unmet));
    }

    @Override
    public Object shown(Outcome value) {
        return Map.of("missing", value.missing(), "removed", value.removed());
    }
}
