package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.importer.playbook.ProjectFiles;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads Ansible files. Records their problems and which files could not be decrypted. */
final class SourceFiles implements ProjectFiles.Parser {

    private static final String UNSAFE = "!unsafe";

    /** The unquoted values that YAML 1.1 reads as a time, which Ansible prints in another form. */
    private static final Pattern TIME = Pattern.compile(
            "\\d{4}-\\d\\d?-\\d\\d?([Tt]|[ \\t]+)\\d\\d?:\\d\\d:\\d\\d(\\.\\d*)?([ \\t]*(Z|[-+]\\d\\d?(:\\d\\d)?))?");

    /** The unquoted keys that YAML 1.1 reads as a boolean, null, or a number that Ansible prints in another form. */
    private static final Pattern TYPED_KEY = Pattern.compile(String.join(
            "|",
            "yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF|~|null|Null|NULL",
            "[-+]?(0[0-7_]+|0b[01_]+|0x[\\da-fA-F_]+|[1-9]\\d*_[\\d_]*|[1-9]\\d*(:[0-5]?\\d)+|\\d+\\.(\\d+0)?)|\\+\\d+",
            TIME.pattern()));

    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final Path workspace;
    private final Vault vault;
    private final Problems problems = new Problems();
    private final List<Origin> locked = new ArrayList<>();
    private final List<Origin> hiddenTemplates = new ArrayList<>();
    private final List<Problem> duplicates = new ArrayList<>();
    private final Set<Origin> unsafe = new HashSet<>();
    private final Set<Origin> typed = new HashSet<>();
    private final Set<Origin> invalidPlaybooks = new HashSet<>();

    /** @param workspace the folder that reported paths are relative to */
    SourceFiles(Path workspace, Vault vault) {
        this.workspace = workspace;
        this.vault = vault;
    }

    Problems problems() {
        return problems;
    }

    /** The encrypted files that no password decrypts. */
    List<Origin> locked() {
        return locked;
    }

    /** The templates in encrypted files. They become secrets, with their braces. */
    List<Origin> hiddenTemplates() {
        return hiddenTemplates;
    }

    /** The keys that a mapping has twice. */
    List<Problem> duplicates() {
        return duplicates;
    }

    /** The files that look like playbooks, but cannot be parsed. */
    Set<Origin> invalidPlaybooks() {
        return invalidPlaybooks;
    }

    /** Whether the string at {@code place} is marked {@code !unsafe}, and so is no template. */
    @Override
    public boolean isUnsafe(Origin place) {
        return unsafe.contains(place);
    }

    /** Whether the key or value at {@code place} is a string to suil, but not to Ansible. */
    boolean isTyped(Origin place) {
        return typed.contains(place);
    }

    /** The file's path as shown in source locations. */
    @Override
    public String shown(Path file) {
        return workspace.relativize(file).toString().replace('\\', '/');
    }

    /** Reads a file. Reports a problem and returns empty if it cannot be read. */
    Optional<String> text(Path file) {
        return text(file, MAX_BYTES);
    }

    /** Like {@link #text}. Only the heap limits an INI inventory, which needs several times its size there. */
    Optional<String> inventoryText(Path file) {
        return text(file, Runtime.getRuntime().maxMemory() / 4);
    }

    private Optional<String> text(Path file, long allowed) {
        try {
            if (Files.size(file) > allowed && isTooLarge(file)) {
                problems.add(IniSource.bad(Origin.file(shown(file)), Messages.text("SourceText.fileTooLarge"))
                        .withHint(Messages.text("SourceFiles.tooLargeHint")));
                return Optional.empty();
            }
            return Optional.of(TextFiles.read(file));
        } catch (IOException e) {
            problems.add(
                    IniSource.bad(Origin.file(shown(file)), Messages.text("ModulesFile.unreadable", e.getMessage()))
                            .withHint(Messages.text("Recipients.unreadableHint")));
            return Optional.empty();
        }
    }

    /** Ansible Vault writes a little more than four bytes for each one that it encrypts. */
    static boolean isTooLarge(Path file) throws IOException {
        long size = Files.size(file);
        if (size <= MAX_BYTES) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return size > MAX_BYTES * 4.1 || !Vault.isEncrypted(new String(in.readNBytes(64), StandardCharsets.UTF_8));
        }
    }

    /** Lists a folder, sorted by name, without hidden files and backups. Returns an empty list if it cannot be read. */
    List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !name(entry).startsWith(".") && !TemporaryFiles.matches(name(entry)))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            problems.add(IniSource.bad(
                    Origin.file(shown(folder)), Messages.text("SourceFiles.unreadableFolder", e.getMessage())));
            return List.of();
        }
    }

    /** Whether {@code file} is documentation or a leftover, which nobody expects to be imported. */
    static boolean isDocument(Path file) {
        return name(file).matches(".*\\.(md|rst|pyc|pyo|retry|rpm)|README.*|LICENSE|ansible\\.cfg");
    }

    /** The last part of a path. */
    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** The mapping in a YAML file; empty if the file is empty, encrypted or invalid. */
    Mapping mapping(Path file) {
        Origin whole = Origin.file(shown(file));
        Value root = read(file).orElse(null);
        if (root != null && !(root instanceof Mapping) && !(root instanceof Scalar empty && empty.isNull())) {
            problems.add(IniSource.bad(whole, Messages.text("SourceFiles.expectedMapping"))
                    .withHint(
                            root instanceof Sequence list
                                            && list.items().stream()
                                                    .anyMatch(item -> item instanceof Mapping play
                                                            && play.entries().has("hosts"))
                                    ? Messages.text("SourceFiles.isPlaybook")
                                    : null));
        }
        return root instanceof Mapping mapping ? mapping : new Mapping(Entries.empty(), whole);
    }

    @Override
    public Optional<Value> document(Path file) {
        int before = problems.list().size();
        Optional<Value> root = read(file);
        SuilException.throwIfAny(problems.list().stream().skip(before).toList());
        return root;
    }

    /** Empty if the file is encrypted or invalid. */
    private Optional<Value> read(Path file) {
        String shown = shown(file);
        String text = text(file).orElse("");
        boolean encrypted = Vault.isEncrypted(text);
        if (encrypted) {
            Optional<byte[]> plain = vault.decrypt(text);
            if (plain.isEmpty()) {
                locked.add(Origin.file(shown));
                return Optional.empty();
            }
            text = new String(plain.get(), StandardCharsets.UTF_8);
        }
        ReadFile read = YamlReader.readAnsible(text.getBytes(StandardCharsets.UTF_8), shown);
        List<Problem> errors = new ArrayList<>();
        read.problems().forEach(one -> (one.code() == ProblemCode.YAML_DUPLICATE_KEY ? duplicates : errors).add(one));
        if (errors.isEmpty() && read.root() instanceof Value root) {
            findMarks(root, text.lines().toList(), false);
            return Optional.of(secrets(root, encrypted));
        }
        // The problems of an encrypted file are not reported, because they may quote it.
        problems.addAll(
                encrypted
                        ? List.of(IniSource.bad(Origin.file(shown), Messages.text("SourceFiles.invalidDecryptedYaml")))
                        : errors);
        return Optional.empty();
    }

    /** The reader drops tags and quotes, but a value starts at them. */
    private void findMarks(Value value, List<String> lines, boolean inside) {
        boolean marked = inside || startsWith(UNSAFE, value.origin(), lines);
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                findTyped(TYPED_KEY, mapping.entries().key(i), mapping.entries().keyOrigin(i), lines);
                findMarks(mapping.entries().value(i), lines, marked);
            }
        } else if (value instanceof Sequence list) {
            list.items().forEach(item -> findMarks(item, lines, marked));
        } else if (marked) {
            unsafe.add(value.origin());
        } else if (value instanceof Scalar scalar) {
            findTyped(TIME, scalar.text(), scalar.origin(), lines);
        }
    }

    private void findTyped(Pattern form, String text, Origin place, List<String> lines) {
        if (form.matcher(text).matches() && !startsWith("\"", place, lines) && !startsWith("'", place, lines)) {
            typed.add(place);
        }
    }

    private static boolean startsWith(String mark, Origin place, List<String> lines) {
        String line = place.line() >= 1 && place.line() <= lines.size() ? lines.get(place.line() - 1) : "";
        int column = Math.min(Math.max(0, place.column() - 1), line.codePointCount(0, line.length()));
        return line.startsWith(mark, line.offsetByCodePoints(0, column));
    }

    /**
     * Re-encrypts Ansible Vault values for suil, if one of the passwords decrypts them.
     *
     * @param all whether the whole file was encrypted
     */
    private Value secrets(Value value, boolean all) {
        if (value instanceof Mapping mapping) {
            return Contents.changed(mapping.entries(), mapping.origin(), (key, inner) -> secrets(inner, all));
        } else if (value instanceof Sequence list) {
            return new Sequence(
                    list.items().stream().map(item -> secrets(item, all)).toList(), list.origin());
        } else if (value instanceof Scalar scalar && !scalar.isNull()) {
            if (all && Interpolation.isTemplate(scalar.text()) && !isUnsafe(scalar.origin())) {
                hiddenTemplates.add(scalar.origin());
            }
            Optional<byte[]> plain = Vault.isEncrypted(scalar.text())
                    ? vault.decrypt(scalar.text())
                    : Optional.of(scalar.text().getBytes(StandardCharsets.UTF_8))
                            .filter(text -> all);
            return plain.flatMap(text -> vault.encrypt(text, scalar.origin()))
                    .map(secret -> (Value) secret)
                    .orElse(value);
        }
        return value;
    }
}
