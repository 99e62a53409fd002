package dev.suil.internal.types.compose;

import static dev.suil.internal.types.compose.ComposeYaml.at;
import static dev.suil.internal.types.compose.ComposeYaml.items;
import static dev.suil.internal.types.compose.ComposeYaml.keys;
import static dev.suil.internal.types.compose.ComposeYaml.text;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.Bytes;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A compose file, and the little that a plan needs to know of it. The host's compose program decides what the rest
 * means. Errors quote nothing from the file, which may hold a secret.
 *
 * @param services those that must have a container, with the image to pull; empty if only the compose program knows it
 * @param jobs the services whose end another one waits for
 * @param ports those that other hosts can reach, such as {@code 8080/tcp}
 * @param unsupervised the services that have no restart policy for a reboot
 */
record ComposeFile(
        Bytes content,
        Map<String, String> services,
        Set<String> jobs,
        Set<String> ports,
        Set<String> unsupervised,
        List<ComposePart> parts,
        List<ComposeLimit> limits) {

    static final Pattern SERVICE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*");

    private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/:@-]*");
    private static final Pattern PORT =
            Pattern.compile("(?:(.*):)?([0-9]{1,5}(?:-[0-9]{1,5})?):[0-9-]+(?:/(tcp|udp))?");

    static ComposeFile of(ComposeProject project, Bytes content) {
        ReadFile read = YamlReader.readPlain(content.toArray(), "compose.yaml");
        if (!read.problems().isEmpty()) {
            Origin place = read.problems().get(0).place();
            throw new BadResource(Messages.text("ComposeFile.invalid", place == null ? 1 : place.line()));
        }
        Value root = read.root() instanceof Value value ? value : null;
        Value listed = at(root, "services");
        if (keys(listed).isEmpty() && at(root, "include") == null) {
            throw new BadResource(Messages.text("ComposeFile.noServices"));
        }
        Set<String> built = keys(listed).stream()
                .filter(name -> at(at(listed, name), "build") != null)
                .flatMap(name -> Stream.of(
                        text(at(listed, name), "image"), project.name() + "-" + name, project.name() + "_" + name))
                .map(ComposeFile::withTag)
                .collect(Collectors.toSet());
        Map<String, String> services = new TreeMap<>();
        Set<String> jobs = new TreeSet<>();
        Set<String> ports = new TreeSet<>();
        Set<String> unsupervised = new TreeSet<>();
        for (String name : keys(listed)) {
            Value service = at(listed, name);
            if (!SERVICE.matcher(name).matches() || !(service instanceof Mapping)) {
                int line = service == null ? 1 : service.origin().line();
                throw new BadResource(Messages.text("ComposeFile.invalidService", line));
            }
            Value needed = at(service, "depends_on");
            keys(needed).stream()
                    .filter(other -> text(at(needed, other), "condition").equals("service_completed_successfully"))
                    .filter(other -> SERVICE.matcher(other).matches())
                    .forEach(jobs::add);
            if (isStarted(service)) {
                services.put(name, built.contains(withTag(image(service))) ? "" : image(service));
                items(at(service, "ports")).forEach(port -> ports.addAll(published(port)));
                if (!text(service, "restart").matches("always|unless-stopped")) {
                    unsupervised.add(name);
                }
            }
        }
        return new ComposeFile(
                content,
                Collections.unmodifiableMap(services),
                Collections.unmodifiableSet(jobs),
                Collections.unmodifiableSet(ports),
                Collections.unmodifiableSet(unsupervised),
                ComposeParts.of(project, root),
                ComposeLimit.of(root, services.keySet()));
    }

    private static boolean isStarted(Value service) {
        String count = text(service, "scale") + text(at(service, "deploy"), "replicas");
        return items(at(service, "profiles")).isEmpty() && count.matches("[1-9][0-9]*|");
    }

    private static String image(Value service) {
        String image = text(service, "image");
        boolean pulled = at(service, "build") == null
                && at(service, "extends") == null
                && at(service, "platform") == null
                && !text(service, "pull_policy").equals("never");
        return pulled && IMAGE.matcher(image).matches() ? image : "";
    }

    /** The names of the files in the folder {@code secrets} that a service reads as variables. */
    Set<String> secretsAsEnvFiles() {
        Value listed = YamlReader.readPlain(content.toArray(), "compose.yaml").root() instanceof Value root
                ? at(root, "services")
                : null;
        return keys(listed).stream()
                .flatMap(name -> ComposeYaml.oneOrMore(at(at(listed, name), "env_file")).stream())
                .filter(file -> !text(file, "format").equals("raw"))
                .map(file -> ComposeYaml.shortOr(file, "path"))
                .filter(path -> path.matches("(.*/)?secrets/[^/]+"))
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String withTag(String image) {
        return image.matches(".*[:@][^/]*") ? image : image + ":latest";
    }

    private static List<String> published(Value port) {
        String protocol = text(port, "protocol");
        Matcher parts = PORT.matcher(
                port instanceof Scalar scalar
                        ? scalar.text()
                        : text(port, "host_ip") + ":" + text(port, "published") + ":0"
                                + (protocol.isEmpty() ? "" : "/" + protocol));
        List<String> ports = new ArrayList<>();
        if (parts.matches() && (parts.group(1) == null || !parts.group(1).matches("127\\..*|\\[?::1]?"))) {
            ports.add(parts.group(2) + "/" + (parts.group(3) == null ? "tcp" : parts.group(3)));
        }
        return ports;
    }
}
