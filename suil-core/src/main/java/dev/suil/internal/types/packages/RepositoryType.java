package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Description("A package repository: on the OS family debian a file for apt in deb822 format, on redhat and"
        + " suse a file for yum, dnf or zypper.")
record RepositoryType(
        String name,

        @Description("The addresses. Required unless `absent`.")
        Optional<List<String>> uris,

        @Description("For apt: the suites. Default: the codename of the node's release.")
        Optional<List<String>> suites,

        @Description("For apt: the components. Default: `main`.")
        Optional<List<String>> components,

        @Description("For apt: `deb`, `deb-src` or both. Default: `deb`.")
        Optional<List<String>> types,

        @Description("For apt: the architectures. Default: those of the node.")
        Optional<List<String>> architectures,

        @Description("The public key of the repository, as armored text.")
        Optional<String> key,

        @Description("The public key, as a file in the module's `files/`, armored or not.")
        Optional<String> keySource,

        @Description("The URL of the public key, armored or not. The node downloads it once.")
        Optional<String> keyUrl,

        @Description("The digest of the file at `key_url`: `sha256:` and 64 hex digits.")
        Optional<String> keyChecksum,

        @Description("The path of the key on the node. Without any key, the keys that the node trusts are used.")
        Optional<String> signedBy,

        @Description("More fields of the file, such as `Trusted` or `Enabled` for apt, or `priority` for dnf.")
        Optional<Map<String, String>> options,

        @Description("Remove the repository. Default: no.") boolean absent)
        implements ResourceType {

    /** The fields in a repository file that are not set through {@code options}. */
    private static final Set<String> OWN =
            Set.of("types", "uris", "suites", "components", "architectures", "signed-by", "name", "baseurl", "gpgkey");

    RepositoryType {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]*")) {
            throw new BadResource(Messages.text("RepositoryType.invalidName", name));
        } else if (Stream.of(key, keySource, keyUrl, signedBy)
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw new BadResource(Messages.text("RepositoryType.conflictingKeys"));
        } else if (keyChecksum.isPresent() && keyUrl.isEmpty()) {
            throw new BadResource(Messages.text("RepositoryType.checksumNeedsUrl"));
        } else if (keyChecksum.isEmpty() && !keyUrl.orElse("https://").matches("(https|file)://.*")) {
            throw new BadResource(Messages.text("RepositoryType.insecureKeyUrl"));
        } else if (key.isPresent() && !PublicKeys.areArmoured(key.get())) {
            throw new BadResource(Messages.text("RepositoryType.keyNotArmored"));
        }
        signedBy = signedBy.map(Check::path);
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Check.family("repositories", node, "debian", "redhat", "suse");
        boolean apt = node.os().family().equals("debian");
        if (!apt) {
            onlyForApt("suites", suites);
            onlyForApt("components", components);
            onlyForApt("types", types);
            onlyForApt("architectures", architectures);
        }
        String keyFile = apt ? "/etc/apt/keyrings/suil-" + name + ".asc" : "/etc/pki/rpm-gpg/" + name + ".asc";
        String file = switch (node.os().family()) {
            case "debian" -> "/etc/apt/sources.list.d/" + name + ".sources";
            case "suse" -> "/etc/zypp/repos.d/" + name + ".repo";
            default -> "/etc/yum.repos.d/" + name + ".repo";
        };
        if (absent) {
            return List.of(new RepositoryResource(name, FileResource.absent(keyFile), FileResource.absent(file)));
        }
        String armored = key.map(text -> text.getBytes(StandardCharsets.UTF_8))
                .or(() -> keySource.map(files::moduleFile))
                .map(PublicKeys::armored)
                .orElse(null);
        String signed = keyUrl.isPresent() ? keyFile : signedBy.orElse(null);
        String text = apt
                ? deb822(node, armored == null ? signed : embedded(armored))
                : repo(armored == null ? signed : keyFile);
        FileResource sources = new FileResource(
                file,
                Bytes.of(text),
                new Attributes(null, null, "0644"),
                false,
                apt ? new Command(List.of(AptScripts.trySources()), true) : null,
                false);
        Resource ownKey = keyUrl.isPresent()
                ? new RepositoryKey(
                        keyFile,
                        new Fetched(keyUrl.get(), Fetched.checksum(keyChecksum).orElse("")))
                : apt || armored == null
                        ? null
                        : FileResource.of(keyFile, Bytes.of(armored), new Attributes("root", "root", "0644"));
        return List.of(new RepositoryResource(name, ownKey, sources));
    }

    private static void onlyForApt(String field, Optional<List<String>> value) {
        if (value.isPresent()) {
            throw new BadResource(Messages.text("RepositoryType.aptOnly", field));
        }
    }

    /** Formats a key as a field value, so that apt can test the repository with it before either is installed. */
    private static String embedded(String key) {
        return key.lines().map(line -> "\n " + (line.isBlank() ? "." : line)).collect(Collectors.joining());
    }

    private String deb822(NodeContext node, @Nullable String signedBy) {
        List<String> where = uriWords();
        String codename = node.os().codename();
        List<String> all = words("suites", suites);
        if (all.isEmpty() && codename == null) {
            throw new BadResource(Messages.text("RepositoryType.missingSuites"));
        } else if (all.isEmpty() && codename != null) {
            all = List.of(codename);
        }
        StringBuilder text = new StringBuilder("# managed by suil\n");
        line(text, "Types", or(words("types", types), "deb"));
        line(text, "URIs", where);
        line(text, "Suites", all);
        // A suite that is a path has no components.
        boolean path = all.stream().allMatch(suite -> suite.endsWith("/"));
        List<String> parts = words("components", components);
        line(text, "Components", path ? parts : or(parts, "main"));
        line(text, "Architectures", words("architectures", architectures));
        more().forEach((field, value) -> line(text, field, List.of(value)));
        return signedBy == null
                ? text.toString()
                : text.append("Signed-By:")
                        .append(signedBy.startsWith("\n") ? "" : " ")
                        .append(signedBy)
                        .append('\n')
                        .toString();
    }

    private String repo(@Nullable String signedBy) {
        Map<String, String> fields = new LinkedHashMap<>(Map.of("enabled", "1"));
        fields.put("gpgcheck", "1");
        if (signedBy != null) {
            fields.put("gpgkey", "file://" + signedBy);
        }
        fields.putAll(more());
        StringBuilder text = new StringBuilder("# managed by suil\n[" + name + "]\nname=" + name + "\nbaseurl="
                + String.join("\n        ", uriWords()) + "\n");
        fields.forEach(
                (field, value) -> text.append(field).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** The validated {@code options}. */
    private Map<String, String> more() {
        Map<String, String> more = options.orElse(Map.of());
        more.forEach((field, value) -> {
            if (OWN.contains(field.toLowerCase(Locale.ROOT))) {
                throw new BadResource(Messages.text("RepositoryType.reservedOption", field));
            } else if (!field.matches("[A-Za-z][A-Za-z0-9_-]*")
                    || value.isBlank()
                    || value.chars().anyMatch(c -> c < ' ')) {
                throw new BadResource(Messages.text("RepositoryType.invalidOptions"));
            }
        });
        return more;
    }

    private List<String> uriWords() {
        List<String> words = words("uris", uris);
        if (words.isEmpty()) {
            throw new BadResource(Messages.text("RepositoryType.repositoryNeedsUris"));
        }
        return words;
    }

    private static List<String> words(String field, Optional<List<String>> value) {
        List<String> words = value.orElse(List.of()).stream()
                .flatMap(text -> Stream.of(text.strip().split("\\s+")))
                .filter(word -> !word.isEmpty())
                .toList();
        if (words.stream().anyMatch(word -> word.chars().anyMatch(c -> c < ' '))) {
            throw new BadResource(Messages.text("RepositoryType.controlCharacter", field));
        }
        return words;
    }

    private static List<String> or(List<String> words, String otherwise) {
        return words.isEmpty() ? List.of(otherwise) : words;
    }

    private static void line(StringBuilder text, String field, List<String> words) {
        if (!words.isEmpty()) {
            text.append(field).append(": ").append(String.join(" ", words)).append('\n');
        }
    }
}
