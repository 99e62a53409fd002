package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.validate.mistakes.LikelyMistakes;
import dev.suil.internal.workspace.EarlierFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node has the modules {@code nginx} and {@code cron}. It had {@code redis}, which gives data to {@code cron}. */
class LikelyMistakesTest {

    @TempDir
    Path folder;

    @BeforeEach
    void workspace() {
        new WorkspaceFolder(folder)
                .file("data/common.yaml", """
                        hierarchy:
                          - modules/{module}.yaml
                          - places/{label.place}.yaml
                          - roles/{role}.yaml
                          - secrets/{role}/{node}.yaml
                          - nodes/{node}.yaml
                        """)
                .file("data/nodes/alpha.yaml", "role: web\nlabels: {place: berlin}")
                .file("data/nodes/alpine.yaml", "role: db\nlabels: {place: merlin}")
                .file("data/roles/web.yaml", "modules: [nginx, cron]")
                .file("data/roles/db.yaml", "modules: [redis]")
                .file("modules/nginx/data/main.yaml", "nginx: {sites: []}")
                .file(
                        "modules/nginx/module.yaml",
                        "resources: [{file: '/{{ item.name }}', each: sites, when: item.enabled}]")
                .file("modules/cron/data/main.yaml", "cron: {jobs: []}")
                .file("modules/cron/module.yaml", "resources: [{file: '/{{ item }}', each: jobs}]")
                .file("modules/redis/data/main.yaml", "cron: {jobs: [save]}")
                .file("modules/redis/module.yaml", "resources: [{file: /redis}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    data/roles/web.yaml            | module: [nginx]                                  | cron nginx redis
                    data/roles/web.yaml            | ''                                               | cron nginx redis
                    data/roles/web.yaml            | '# modules: [nginx]'                             | cron nginx redis
                    data/roles/web.yaml            | 'modules:'                                       | cron nginx redis
                    data/roles/web.yaml            | modules: [nginx, cron]~ngnix: {sites: []}        | nginx
                    data/roles/web.yaml            | modules: [nginx, cron]~nginx: {site: []}         | nginx
                    data/roles/web.yaml            | modules: [nginx, cron]~sites: []                 | nginx
                    data/roles/web.yaml            | modules: [nginx, cron]~cron: {nginx: {a: b}}     | nginx
                    data/modules/nginx.yaml        | nginx: {sites: [{name: a, enabeld: yes}]}        | nginx
                    data/modules/nginx.yaml        | '# nothing'                                      | nginx
                    modules/cron/module.yaml       | resources: [{file: /a, when: node.role == "wbe"}] | cron
                    modules/nginx/data/main.yaml   | ''                                               | nginx
                    data/modules/nginx.yaml        | nginx: {sites: [], blog: {name: b}}              | nginx
                    data/modules/nginx.yaml        | nginx: {sites: [{name: a}], enabled: yes}        | nginx
                    data/modules/cron.yaml         | cron: {more: {a: {at: 1}}}~b: {at: 2}            | cron
                    data/modules/nginx.yaaml       | nginx: {sites: []}                               | nginx
                    data/modules/nginx.yaml.txt    | nginx: {sites: []}                               | nginx
                    data/modules/nginxyaml         | nginx: {sites: []}                               | nginx
                    data/modules/nginx,yaml        | nginx: {sites: []}                               | nginx
                    data/modules/nginx..yaml       | nginx: {sites: []}                               | nginx
                    data/modules/nginxy.aml        | nginx: {sites: []}                               | nginx
                    data/modules/ngin.xyaml        | nginx: {sites: []}                               | nginx
                    data/modules/ngnix.yaml        | nginx: {sites: []}                               | nginx
                    data/module/nginx.yaml         | nginx: {sites: []}                               | nginx
                    data/rols/db/cron.yaml         | cron: {jobs: []}                                 | cron
                    data/places/berlni.yaml        | cron: {jobs: []}                                 | cron
                    data/palces/berlin.yml         | modules: [redis]                                 | cron nginx redis
                    data/secrets/web/alhpa.yaml    | cron: {jobs: []}                                 | cron
                    data/nodes/alpha.yaml          | role: web~lables: {place: berlin}                | cron nginx redis
                    data/nodes/alpha.yaml          | role: web~labels: {palce: berlin}                | cron nginx redis
                    data/nodes/alpha.yaml          | role: web~module: [redis]                        | cron nginx redis
                    modules/nginx/module.yaml      | '# nothing'                                      | nginx
                    modules/nginx/module.yaml      | 'resources:'                                     | nginx
                    modules/nginx/data/more.yam    | nginx: {sites: []}                               | nginx
                    modules/nginx/require.yaml     | all: [redis]                                     | cron nginx redis
                    modules/nginx/requires.yaml    | al: [redis]                                      | cron nginx redis
                    """)
    void mistakeHidesOnlyWhatItCanExplain(String file, String text, String modules) {
        Map<String, String> hidden = hidden(file, text);

        assertThat(hidden.keySet()).containsExactly(modules.split(" ", -1));
        assertThat(hidden.values()).allSatisfy(reason -> assertThat(reason).startsWith(file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    data/roles/web.yaml          | modules: []
                    data/roles/web.yaml          | modules: [nginx]~nginx: {sites: []}~cron: {jobs: [a]}
                    data/roles/web.yaml          | modules: [nginx]~nginx: {sites: []}~deleted: {size: 1}
                    data/roles/web.yaml          | modules: [nginx]~nginx: {comment: a}
                    data/roles/db.yaml           | module: [redis]
                    data/roles/db.yaml           | ''
                    data/nodes/alpine.yaml       | role: db~ngnix: {sites: []}
                    data/places/merlin.yaml      | cron: {jobs: []}
                    data/secrets/db/alpine.yaml  | cron: {jobs: []}
                    data/modules/nginx.yaml.bak  | nginx: {sites: []}
                    modules/nginx/module.yaml    | resources: []
                    modules/redis/module.yaml    | ''
                    """)
    void deliberateOrUnrelatedInputHidesNothing(String file, String text) {
        assertThat(hidden(file, text)).isEmpty();
    }

    @Test
    void reasonNamesThePlaceAndTheKey() {
        assertThat(hidden("data/roles/web.yaml", "module: [nginx]").get("nginx"))
                .startsWith("data/roles/web.yaml:1:1")
                .contains("'module'");
    }

    /** @param text has {@code ~} for a line break */
    private Map<String, String> hidden(String file, String text) {
        new WorkspaceFolder(folder).file(file, text.replace('~', '\n'));
        OpenWorkspace workspace = Suil.open(folder);
        Directory directory = workspace.resolveProvisionally(Run.all());
        Node node = directory.probed("alpha", new OsFacts("debian", "12", "debian", "bookworm", "x86_64"));
        Declarer declarer = new Declarer(
                new ModuleLoader(WorkspaceFacade.layered(workspace)).loadAll(node.moduleNames()), Set.of());
        LikelyMistakes mistakes = new LikelyMistakes(directory, declarer, node);
        Map<String, String> hidden = new TreeMap<>();
        for (String module : List.of("nginx", "cron", "redis")) {
            mistakes.hiding(module, EarlierFiles.UNKNOWN).ifPresent(reason -> hidden.put(module, reason));
        }
        return hidden;
    }
}
