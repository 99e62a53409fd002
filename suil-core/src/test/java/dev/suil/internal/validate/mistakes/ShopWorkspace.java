package dev.suil.internal.validate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.validate.Rendered;
import dev.suil.internal.validate.RunChecks;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A correct workspace without warnings, in which every name has an effect, and most values have a default to fall back to. */
final class ShopWorkspace {

    static final List<String> NODES = List.of("web-01", "web-02", "db-01", "db-02", "mail-01");

    private static final String FILES = """
            == data/common.yaml
            edition: 2
            lookups: workspace
            deployment: {ssh_user: deploy}
            hierarchy:
              - company.yaml
              - os/{family}/{release}.yaml
              - modules/{module}.yaml
              - roles/{role}.yaml
              - stages/{label.stage}.yaml
              - groups/{label.groups}.yaml
              - nodes/{node}.yaml
            phases:
              - {name: first, when: {role: database}}
              - {name: second, when: {label.ring: canary}}
              - name: rest
            == data/company.yaml
            company:
              domain: example.com
            == data/os/debian/12.yaml
            shop:
              runtime: php8.2
            == data/modules/shop.yaml
            shop:
              bind: 127.0.0.1
              domain: !REF "{company.domain}"
              peers: !LOOKUP {field: store.address, role: database}
              mirrors: !LOOKUP {field: store.address, labels: {zone: north}, optional: yes}
              packages: [curl, tree]
              limits: {files: 1024, memory: 512}
            == data/roles/frontend.yaml
            modules: [shop]
            shop:
              tls:
                certificate: /etc/shop.pem
              sites:
                - {name: main, hidden: yes}
            == data/roles/database.yaml
            modules: [store]
            == data/roles/mail.yaml
            modules: [relay]
            relay: {upstream: smtp.example.com}
            == data/stages/production.yaml
            shop:
              database: live
            company:
              domain: example.org
            == data/groups/backup.yaml
            modules: [archive]
            == data/nodes/web-01.yaml
            role: frontend
            labels:
              stage: production
              groups: [backup]
              ring: canary
            shop:
              packages: [!delete tree]
              limits:
                memory: !delete
            == data/nodes/web-02.yaml
            role: frontend
            labels: {tier: gold}
            deployment:
              ssh_port: 2222
            == data/nodes/db-01.yaml
            role: database
            labels: {zone: north}
            store:
              address: 192.0.2.7
            == data/nodes/db-02.yaml
            role: database
            store:
              address: 192.0.2.8
            == data/nodes/mail-01.yaml
            role: mail
            == modules/shop/data/main.yaml
            shop:
              bind: 0.0.0.0
              database: staging
              runtime: php
              workers: 2
            == modules/shop/data/os/debian/12.yaml
            shop:
              workers: 4
            == modules/shop/requires.yaml
            debian: [tuning]
            == modules/shop/module.yaml
            resources:
              - {file: /etc/shop.conf, template: shop.conf}
              - {package: "{{ item }}", each: "packages | default([])"}
              - {file: /etc/shop.apt, content: apt, when: os.family == "debian"}
              - {file: /etc/shop.gold, content: gold, when: node.labels.tier | default("") == "gold"}
              - {file: /etc/shop.front, content: front, when: node.role == "frontend"}
            == modules/shop/templates/shop.conf
            {{ bind }} {{ database }} {{ runtime }} {{ workers }} {{ domain | default("") }}
            {{ peers | default([]) | join(",") }} {{ mirrors | default([]) | join(",") }}
            {{ tls.certificate | default("") }} {{ limits.files | default(0) }} {{ limits.memory | default(0) }}
            {% for site in sites | default([]) %}
            {{ site.name }} {{ site.hidden | default(false) }}
            {% endfor %}
            == modules/store/module.yaml
            resources: [{file: /etc/store.conf, content: store}]
            == modules/relay/schema.yaml
            properties: {upstream: {type: string}, comment: {type: string}}
            == modules/relay/module.yaml
            resources: [{file: /etc/relay.conf, content: "{{ upstream | default('') }}"}]
            == modules/archive/module.yaml
            resources: [{file: /etc/archive.conf, content: archive}]
            == modules/tuning/module.yaml
            resources: [{file: /etc/tuning.conf, content: tuning}]
            """;

    final Map<String, String> files = new TreeMap<>();

    ShopWorkspace() {
        for (String part : FILES.split("(?m)^== ", 0)) {
            if (!part.isEmpty()) {
                files.put(part.substring(0, part.indexOf('\n')), part.substring(part.indexOf('\n') + 1));
            }
        }
    }

    /**
     * Applies edits that {@code ;;} separates: {@code FILE: OLD => NEW}, {@code FILE += LINE}, or {@code PATH -> PATH}
     * for a file or a folder. {@code ~} stands for a line break.
     */
    ShopWorkspace edited(String edits) {
        for (String edit : edits.replace('~', '\n').split(" *;; *", 0)) {
            if (edit.contains(" => ")) {
                String[] parts = edit.split(": ", 2);
                String[] change = parts[1].split(" => ", 2);
                assertThat(files.get(parts[0])).contains(change[0]);
                files.put(parts[0], files.get(parts[0]).replace(change[0], change[1]));
            } else if (edit.contains(" += ")) {
                String[] parts = edit.split(" \\+= ", 2);
                files.merge(parts[0], parts[1] + "\n", String::concat);
            } else {
                String[] paths = edit.split(" -> ", 2);
                move(paths[0], paths[1]);
            }
        }
        return this;
    }

    void move(String from, String to) {
        List<String> moved = files.keySet().stream()
                .filter(path -> (path + "/").startsWith(from + "/"))
                .toList();
        assertThat(moved).isNotEmpty();
        moved.forEach(path -> files.put(to + path.substring(from.length()), files.remove(path)));
    }

    OpenWorkspace open(Path folder) throws IOException {
        Path root = Files.createTempDirectory(folder, "workspace");
        Map<String, String> all = new TreeMap<>(files);
        NODES.forEach(
                node -> all.put("facts/" + node + "/suil.yaml", "{family: debian, release: '12', codename: bookworm}"));
        for (Map.Entry<String, String> file : all.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
        return Suil.open(root, WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
    }

    /** What an apply makes of a run before it connects: its errors, or else all that decides its plan. */
    record Outcome(List<Problem> errors, List<Problem> warnings, String plan) {}

    static Outcome apply(OpenWorkspace workspace, Run run) {
        try {
            LayeredWorkspace layered = WorkspaceFacade.layered(workspace);
            Directory directory = layered.resolve(run, Map.of());
            RunChecks.refuseSlips(directory);
            Set<String> names = new TreeSet<>();
            directory.nodes().forEach(node -> names.addAll(node.moduleNames()));
            Declarer declarer = new Declarer(new ModuleLoader(layered).loadAll(names), names);
            StringBuilder plan = new StringBuilder();
            for (Node node : directory.nodes()) {
                plan.append(node.phase()).append(node.deployment().toJava());
                NodeContext host =
                        OfflineHost.unknown(Rendered.context(node, node.os().orElseThrow()));
                declarer.declare(node, host, null, false).stream()
                        .flatMap(module -> module.resources().stream())
                        .forEach(item -> plan.append(
                                        new TreeMap<>(item.declared().fields()))
                                .append(
                                        item.declared().fields().get("content") instanceof Bytes text
                                                ? text.sha256()
                                                : ""));
            }
            return new Outcome(
                    List.of(), RunChecks.forApply(directory, declarer).warnings(), plan.toString());
        } catch (SuilException e) {
            return new Outcome(e.problems(), List.of(), "");
        }
    }
}
