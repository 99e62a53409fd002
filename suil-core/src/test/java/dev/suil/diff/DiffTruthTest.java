package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Each real difference is in the diff or may change, each certain row is true, and each cause is an edited line. */
class DiffTruthTest {
    private static final Pattern CHOICE = Pattern.compile("«(.*?)¦(.*?)»");

    /** Each «one¦other» is a place that can be edited. */
    private static final String SITE = """
    == data/common.yaml
    hierarchy: ['modules/{module}.yaml', 'roles/{role}.yaml', 'sites/{label.site}.yaml', 'nodes/{node}.yaml']
    # «a¦another» comment
    lookups: workspace
    == data/sites/eu.yaml
    modules: [«¦n»]
    m: {zone: «one¦two»}
    == data/roles/web.yaml
    modules: [m]
    m:
      port: «80¦81»
      limit: «3¦5»
      unread: «1¦2»
      first: !LOOKUP {fact: host.ipv4.address, nodes: «a¦b», one: yes}
      named: !LOOKUP {fact: m.names, nodes: «a¦c», optional: yes, format: "«{node}¦{value}:1»"}
      peers:
        - «10.0.0.2¦10.9.9.9»
        - !LOOKUP {fact: host.addresses, ip: «v4¦v6», self: «include¦exclude», optional: yes}
      sites:
        www: {root: «/a¦/b»}
        old: {root: /c}
      ports:
        - 1
        - «2¦3»
    == data/nodes/a.yaml
    role: web
    labels: {site: «eu¦us»}
    m:
      other: 1
      «port: 8080¦»
    == data/nodes/b.yaml
    role: web
    labels: {site: eu}
    m:
      sites:
        own: {root: /d}
        «¦old: !delete»
    == modules/n/module.yaml
    resources: [{directory: /n}]
    == modules/o/module.yaml
    resources: [{directory: /o}]
    == modules/m/requires.yaml
    requires: [«¦o»]
    == modules/m/files/.gitconfig
    «one¦two»
    == modules/m/files/site/index.md
    «one¦two»
    == modules/m/templates/part.md
    «one¦two»
    == modules/m/templates/RUN.md
    {% if host.cpus > limit %}{% include 'part.md' %}{% elif facts.kind == '«rare¦usual»' %}r{% else %}«s¦t»{% endif %}
    == modules/m/templates/set
    {% set n = «1¦2» %}{% if host.cpus > 3 %}{% set n = «3¦4» %}{% endif %}{{ n }}
    == modules/m/templates/append
    {% set l = [«1¦2»] %}{% if host.cpus > 3 %}{% do l.append(«3¦4») %}{% endif %}{{ l | join(',') }}
    == modules/m/templates/macro
    {% macro bind(h) %}{{ h.«hostname¦cpus» }}{% endmacro %}{{ bind(host) }}
    == modules/m/module.yaml
    LANGUAGE
    facts: {kind: {command: cat /kind}, names: {command: ls, output: lines}}
    vars: {share: "{{ host.memory // (host.cpus - «1¦0») }}"}
    handlers: {h: {command: "echo «a¦b» {{ host.cpus }}", go_back: «yes¦no»}}
    resources:
      - {file: /listen, content: "{{ host.ipv4.address }}:{{ port }}", mode: "«0644¦0600»", notify: h}
      - {file: /share, content: "{{ share }} {{ zone | default('none') }}"}
      - {file: /mode, template: part.md, mode: "{{ '«0644¦0640»' if host.cpus > 3 else '0600' }}"}
      - {file: /first, content: "{{ host.addresses | select('match', '10[.]') | «first¦last» }}"}
      - {file: /get, content: "{{ host.get('hostname') }} «a¦b»"}
      - {file: /loop, content: "{% for a in facts.names %}{{ a }}«,¦;»{% endfor %}."}
      - {file: /filter, content: "{% for p in ports if p < host.cpus %}{{ p }}{% endfor %}."}
      - {file: /rare, content: "«a¦b»", when: "facts.kind == 'rare' «and¦or» host.cpus > limit"}
      - {each: facts.names, file: "/each/{{ item }}«¦.conf»", content: "«a¦b»"}
      - {each: sites, file: "/sites/{{ key }}", content: "{{ item.root }}"}
      - {file: /git, source: .gitconfig}
      - {directory: /site, source: site}
      - {file: /run, template: RUN.md}
      - {file: /set, template: set}
      - {file: /append, template: append}
      - {file: /macro, template: macro}
      - {file: /url, content: "«http¦ftp»://{{ first }}/"}
      - {file: /peers, content: "{% for p in peers | «unique¦sort» %}{% set q = p ~ '«a¦b»' %}{{ q }}{% endfor %}."}
      - {file: /rounds, content: "{% for p in named %}«x¦y»{% else %}«no¦none»{% endfor %}."}
      - {file: /joined, content: "{{ named | join('«,¦;»') }}."}
      - {file: /count, content: "{{ peers | length > «2¦3» }}"}
      - {file: /last, content: "{{ peers | «first¦last» }}"}
      - {file: /any, content: "{{ '«a¦b»' if named else '«c¦d»' }}"}
      - {file: /if, content: "«a¦b»", when: "«¦not »named"}
      - {each: peers, file: "/peer/{{ key }}", content: "{{ item }}«¦.»"}
    """;

    @TempDir
    Path scratch;

    private static Map<String, String> site(String language, BitSet choices) {
        AtomicInteger place = new AtomicInteger();
        String text = CHOICE.matcher(SITE.replace("LANGUAGE", language))
                .replaceAll(choice -> choices.get(place.getAndIncrement()) ? "$2" : "$1");
        return DiffJudge.files(text);
    }

    static Stream<Integer> places() {
        return IntStream.range(0, (int) CHOICE.matcher(SITE).results().count()).boxed();
    }

    @ParameterizedTest
    @SampleSource(value = "places", few = 2)
    void holdsForAnEditAloneAndAmongOthers(int place) throws IOException {
        Random random = new Random(Sample.seed() + place * 7919L);
        DiffJudge judge = new DiffJudge(scratch);
        for (String language : List.of("", "templates: jinja")) {
            BitSet old = BitSet.valueOf(new long[] {random.nextLong()});
            BitSet now = (BitSet) old.clone();
            now.flip(place);
            assertThat(judge.check(site(language, old), site(language, now), false, Run.all())
                            .differences())
                    .noneMatch(row -> row.subject().startsWith("module "));
            random.ints(4, 0, (int) places().count()).forEach(now::flip);
            boolean saved = random.nextBoolean();
            assertThat(judge.check(site(language, now), site(language, old), saved, Run.all())
                            .differences())
                    .noneMatch(row -> saved && row.doubt().isPresent());
            String unsaved = DiffJudge.NODES.get(random.nextInt(3));
            judge.check(site(language, old), site(language, now), node -> !node.equals(unsaved), Run.all());
        }
    }

    static Stream<String> readyModules() {
        return ReadyModules.names().stream();
    }

    @ParameterizedTest
    @SampleSource("readyModules")
    void holdsForAReadyModuleThatIsAddedOrRemoved(String module) throws IOException {
        Map<String, String> without = Map.of(
                "data/common.yaml",
                "edition: 2",
                "data/roles/web.yaml",
                "",
                "data/nodes/a.yaml",
                "role: web\ndeployment: {ssh_host: 192.0.2.1}");
        Map<String, String> with = new HashMap<>(without);
        with.put(
                "data/roles/web.yaml",
                Files.readString(Path.of("src/main/resources/dev/suil/modules", module, "example.yaml")));
        DiffJudge judge = new DiffJudge(scratch);

        assertThat(judge.check(without, with, false, Run.node("a")).differences())
                .noneMatch(row -> row.subject().matches("module .*|.* 1@localhost|.*/1/main.*"));
        judge.check(with, without, false, Run.node("a"));
    }
}
