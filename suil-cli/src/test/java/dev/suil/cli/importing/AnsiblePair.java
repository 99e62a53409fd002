package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An example of the page "In Ansible, in suil", or of {@link #MORE}: the same work as a play and as modules.
 *
 * <p>The first line of each code block is a comment that names it:
 *
 * <ul>
 *   <li>{@code variables}: a diff from the first round to the second;
 *   <li>{@code Ansible}: {@code tasks} and {@code handlers};
 *   <li>{@code suil}, or several times {@code suil, module NAME};
 *   <li>{@code templates/NAME} and {@code files/NAME}, which both sides get;
 *   <li>{@code in force}: a script that asks the host. Its answer must change in each round.
 * </ul>
 *
 * <p>An HTML comment that starts with {@code before} prepares both hosts. A table with the rows {@code Ansible} and
 * {@code suil} states an intended difference. All pairs share the hosts, so each needs its own names and ports.
 *
 * @param name the anchor of its heading
 * @param text its section of the page
 */
record AnsiblePair(String name, String text) {

    static final Path PAGE = Path.of("../docs/in-ansible-in-suil.md");

    /** The pairs that the manual does not show. */
    private static final Path MORE = Path.of("src/test/resources/nodes/pairs/more.md");

    /** The answer that stands for invalid data. */
    static final String REFUSED = "refused";

    private static final Pattern SECTION = Pattern.compile("(?ms)^### (.*?)\n(.*?)(?=^##+ |\\z)");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\n# (.*?)\n(.*?)^```$");
    private static final Pattern BEFORE = Pattern.compile("(?ms)^<!-- before\n(.*?)^-->$");
    private static final String MODULE = "suil, module ";

    /** The two applies: before and after the change of the variables. */
    enum Round {
        FIRST,
        CHANGED;

        int index() {
            return this == FIRST ? 0 : 1;
        }
    }

    /** The text of all pairs: the page, and then the subjects of {@link #MORE}. */
    static String allText() throws IOException {
        String more = Files.readString(MORE);
        return Files.readString(PAGE) + more.substring(more.indexOf("\n## "));
    }

    static List<AnsiblePair> in(String page) {
        return SECTION.matcher(page)
                .results()
                .map(section -> new AnsiblePair(anchor(section.group(1)), section.group(2)))
                .toList();
    }

    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    /** The named code blocks, in order. */
    Map<String, String> blocks() {
        Map<String, String> blocks = new LinkedHashMap<>();
        BLOCK.matcher(text).results().forEach(block -> blocks.put(block.group(1), block.group(2)));
        return blocks;
    }

    String block(String label) {
        assertThat(blocks()).as("the blocks of %s", name).containsKey(label);
        return blocks().get(label);
    }

    String variables(Round round) {
        return block("variables").replaceAll(round == Round.FIRST ? "(?m)^\\+.*\n|^[ -]" : "(?m)^-.*\n|^[ +]", "");
    }

    String before() {
        return BEFORE.matcher(text)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
    }

    /** The answer that the table of differences has for {@code Ansible} or {@code suil}. */
    Optional<String> stated(String program, Round round) {
        return text.lines()
                .filter(line -> line.startsWith("| " + program + " |"))
                .map(row ->
                        row.split("\\|", -1)[2 + round.index()].replace("`", "").strip())
                .findFirst();
    }

    /** The output of a question, on one line as in the table. */
    static String answer(String output) {
        return String.join("; ", output.strip().lines().map(String::strip).toList())
                .replaceAll("\\s+", " ");
    }

    /** Writes the templates and files into the folder of a playbook or a module. */
    void writeFiles(Path folder) throws IOException {
        for (Map.Entry<String, String> block : blocks().entrySet()) {
            if (Stream.of("templates/", "files/").anyMatch(block.getKey()::startsWith)) {
                write(folder.resolve(block.getKey()), block.getValue());
            }
        }
    }

    /** Writes a workspace without nodes. Its role {@code web} has the modules and the variables. */
    void writeWorkspace(Path folder, Round round) throws IOException {
        Map<String, String> modules = new LinkedHashMap<>();
        blocks().forEach((label, code) -> {
            if (label.equals("suil") || label.startsWith(MODULE)) {
                modules.put(label.equals("suil") ? name : label.substring(MODULE.length()), code);
            }
        });
        StringBuilder role = new StringBuilder("modules: " + modules.keySet() + "\n");
        for (Map.Entry<String, String> module : modules.entrySet()) {
            Path home = folder.resolve("modules/" + module.getKey());
            write(home.resolve("module.yaml"), "templates: jinja\n" + module.getValue());
            writeFiles(home);
            if (modules.size() == 1 || module.getValue().contains("{{")) {
                role.append(module.getKey())
                        .append(":\n")
                        .append(variables(round).indent(2));
            }
        }
        write(folder.resolve("data/roles/web.yaml"), role.toString());
        write(folder.resolve("data/common.yaml"), "edition: 2\ndeployment: {workspace: " + name + "}\n");
    }

    /** Writes an Ansible project with the play as {@code site.yml}, and the variables in its inventory {@code hosts}. */
    void writeProject(Path folder, Round round) throws IOException {
        write(folder.resolve("ansible.cfg"), "[privilege_escalation]\nbecome = yes\n");
        write(folder.resolve("hosts"), "[web]\n" + AnsibleTwins.SUIL + "\n");
        write(folder.resolve("group_vars/web.yml"), variables(round));
        write(
                folder.resolve("site.yml"),
                "- name: " + name + "\n  hosts: web\n" + block("Ansible").indent(2));
        writeFiles(folder);
    }

    static void write(Path file, String content) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, content);
    }

    @Override
    public String toString() {
        return name;
    }
}
