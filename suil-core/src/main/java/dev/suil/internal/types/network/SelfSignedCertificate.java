package dev.suil.internal.types.network;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.network.Certificates.Certificate;
import dev.suil.internal.types.network.Certificates.Maker;
import dev.suil.internal.types.network.Certificates.Making;
import dev.suil.internal.types.network.Certificates.OtherKey;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A self-signed certificate. The host generates the certificate and its key, and the key never leaves the host.
 * A key that suil did not create is used and never replaced.
 *
 * @param key the path of the key
 * @param names the names and addresses for which it is valid
 * @param days the certificate is renewed when fewer days than this remain
 * @param validDays the validity period of a new certificate, in days
 * @param attributes the key file's attributes
 */
public record SelfSignedCertificate(
        String path, String key, List<String> names, long days, long validDays, Attributes attributes)
        implements AdaptsToOthers, ExplainsSteps, UnreadableFields.Source {

    private static final String KEY_MODE = "0600";
    private static final String MODE = "0644";
    private static final String NEW_KEY = " -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout \"$tmp\"";
    private static final String PIN_KEY = """
            suil_stage
            suil_pin "$name"
            [ -f "$was" ] && [ ! -L "$was" ] || suil_fail "$path is not a regular file"
            """;

    @Override
    public ResourceId id() {
        return new ResourceId("certificate", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact(), FilesSource.attributes(path), FilesSource.attributes(key));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(
                Claim.path(path).removed(FileRemoval.stated(path, FileRemoval.Part.KEY, null)),
                Claim.path(key).removed(FileRemoval.stated(key, FileRemoval.Part.KEY, null)));
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(key, attributes, false));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(Needs.owners(attributes));
        needs.add(Needs.folderOf(path));
        needs.add(Needs.folderOf(key));
        needs.add(Needs.program("openssl"));
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Certificate is = facts.get(fact());
        FileState file = facts.get(FilesSource.attributes(path));
        FileState keyFile = facts.get(FilesSource.attributes(key));
        if (file.type() == Type.DIRECTORY) {
            throw new PlanException(Messages.text("SelfSignedCertificate.directory", path));
        } else if (keyFile.exists() && keyFile.type() != Type.FILE && keyFile.type() != Type.UNKNOWN) {
            throw new PlanException(Messages.text("SelfSignedCertificate.keyNotRegularFile", key, keyFile.type()));
        }
        List<StepChange> changes = changes(is, keyFile.exists());
        // Only checks the attributes of an existing key. A missing key is handled above.
        Work others = new FileResource(key, null, attributes, false, null, true).work(facts, false);
        Optional<String> refusal = refusal(is);
        if (refusal.isPresent() && !changes.isEmpty()) {
            throw new PlanException(refusal.get());
        } else if (changes.isEmpty() && (!force || refusal.isPresent())) {
            return others;
        } else if (keyFile.exists()) {
            changes.addAll(others.changes());
        }
        boolean keepsKey = keyFile.exists()
                && (is.hasKey()
                        ? is.making().maker() != Maker.SUIL
                        : is.making().otherKey() == OtherKey.READABLE);
        List<Operation> operations = new ArrayList<>(keepsKey ? others.operations() : List.of());
        operations.add(making(keepsKey, keyFile));
        Making making = new Making(keepsKey ? Maker.SUIL_FOR_FOUND_KEY : Maker.SUIL, "", OtherKey.NONE);
        return new Work(
                changes,
                List.of(AllOrNothing.of(
                        Messages.text("SelfSignedCertificate.create", path),
                        operations,
                        keepsKey ? List.of(path) : List.of(key, path),
                        "")),
                Map.of(
                        fact(),
                        new Certificate("later", validDays, Set.copyOf(names), true, making, is.now()),
                        FilesSource.attributes(path),
                        Attributes.ANY.predict(Type.FILE, file, MODE),
                        FilesSource.attributes(key),
                        attributes.predict(Type.FILE, keyFile, KEY_MODE)),
                false,
                risks(
                        is,
                        file,
                        !keepsKey && (keyFile.size() > 0 || !is.expires().isEmpty())));
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(UnreadableFields.atAnyStep(Message.of("SelfSignedCertificate.once"), List.of(names, key))
                .with("valid_days", validDays));
    }

    /** Why the files must not be replaced. */
    private Optional<String> refusal(Certificate is) {
        Making making = is.making();
        if (!making.issuer().isEmpty()) {
            return Optional.of(Messages.text("SelfSignedCertificate.otherIssuer", path, making.issuer()));
        }
        return making.otherKey() == OtherKey.UNREADABLE
                ? Optional.of(Messages.text("SelfSignedCertificate.unreadableKey", key))
                : Optional.empty();
    }

    private List<Message> risks(Certificate is, FileState file, boolean replacesKey) {
        List<Message> risks = new ArrayList<>();
        if (replacesKey) {
            risks.add(Message.of("SelfSignedCertificate.newKey", key));
        }
        if (is.expires().isEmpty() ? file.size() > 0 : is.making().maker() == Maker.OTHER) {
            risks.add(Message.of("SelfSignedCertificate.foreign", path));
        }
        return risks;
    }

    private List<StepChange> changes(Certificate is, boolean hasKeyFile) {
        List<StepChange> changes = new ArrayList<>();
        boolean exists = !is.expires().isEmpty();
        if (is.days() < days) {
            Message then = Message.of("SelfSignedCertificate.validFor", validDays);
            changes.add(StepChange.of("expires", exists ? is.expires() : null, then));
        }
        if (!is.names().equals(Set.copyOf(names))) {
            changes.add(StepChange.of("names", exists ? shown(is.names()) : null, shown(names)));
        }
        if (!is.hasKey() || !hasKeyFile) {
            changes.add(StepChange.of(
                    "key", hasKeyFile ? "another" : null, Message.of("SelfSignedCertificate.matchingKey")));
        }
        return changes;
    }

    private static String shown(Iterable<String> names) {
        Set<String> sorted = new TreeSet<>();
        names.forEach(sorted::add);
        return String.join(", ", sorted);
    }

    /**
     * Generates the key in the private folder where every new file gets its owner and mode, or uses the existing key
     * from there. Then generates the certificate.
     */
    private Operation making(boolean keepsKey, FileState keyFile) {
        String alternatives = names.stream()
                .map(each -> (Check.address(each).isPresent() ? "IP:" : "DNS:") + each)
                .collect(Collectors.joining(","));
        String subject =
                (keepsKey ? "/" + Certificates.FOUND_KEY : "") + "/CN=" + Certificates.commonName(names.get(0));
        // The host's configuration of openssl would make the certificate an authority.
        String make = "printf '[req]\\ndistinguished_name=name\\n[name]\\n' >./config\n"
                + "openssl req -x509 -config ./config -days " + validDays + " -subj " + Sh.quote(subject)
                + " -addext basicConstraints=critical,CA:FALSE -addext subjectKeyIdentifier=hash"
                + " -addext " + Sh.quote("subjectAltName=" + alternatives)
                + (keepsKey ? " -key \"$was\"" : NEW_KEY)
                + " -out ./certificate 2>./why || { cat ./why >&2; exit 1; }\n";
        Attributes renewed = attributes.on(keyFile, Type.FILE, KEY_MODE);
        Attributes fresh = attributes.on(FileState.ABSENT, Type.FILE, KEY_MODE).or(KEY_MODE);
        Operation made = keepsKey
                ? Operation.of(key, FileScripts.enter(key) + PIN_KEY + make)
                : Effect.PlacedFile.of(key, new NewContent.Produced(make), renewed, fresh)
                        .operation(key);
        Operation write = Effect.PlacedFile.of(
                        path, new NewContent.Sent(Bytes.of("")), Attributes.ANY, Attributes.ANY.or(MODE))
                .operation(path);
        String script = "certificate=$(\nset -e\n" + made.script()
                + "cat ./certificate\n)\nprintf '%s\\n' \"$certificate\" | (\n" + write.script() + ")\n";
        return new Effect.Several(List.of(made, write)).of(Operation.of("make", script));
    }

    private Fact<Certificates.Key, Certificate> fact() {
        return Certificates.of(path, key);
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return StepChange.areAllNew(changes);
    }
}
