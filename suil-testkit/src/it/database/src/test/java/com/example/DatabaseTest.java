package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.Set;
import java.util.stream.Collectors;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {

    @Test
    void aRowIsAppliedLikeAFile(@TempDir Path folder) throws Exception {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:inventory;DB_CLOSE_DELAY=-1");
        TestWorkspace.empty()
                .role("web", "modules: [site]")
                .module("site", "module.yaml", "resources:", "  - file: '{{ root }}/hello'", "    content: hello")
                .writeTo(folder);
        try (EmbeddedNode host = EmbeddedNode.start();
                Connection connection = source.getConnection()) {
            connection.createStatement().execute("create table host(name varchar primary key, layer varchar)");
            String deployment = host.deployment().entrySet().stream()
                    .map(entry -> entry.getKey() + ": '" + entry.getValue() + "'")
                    .collect(Collectors.joining(", ", "{", "}"));
            PreparedStatement insert = connection.prepareStatement("insert into host values (?, ?)");
            insert.setString(1, "web-01.example.com");
            insert.setString(2, "{role: web, site: {root: " + host.root() + "}, deployment: " + deployment + "}");
            insert.execute();

            OpenWorkspace workspace = Suil.open(folder, WorkspaceOptions.defaults().withSource(new Database(source)));
            RunResult result =
                    SuilRun.of(workspace, Run.all(), RunSettings.defaults()).apply(event -> {});

            assertTrue(result.ok());
            assertEquals(Set.of("web-01.example.com"), result.nodes().keySet());
            assertEquals("hello", Files.readString(host.root().resolve("hello")));
        }
    }
}
