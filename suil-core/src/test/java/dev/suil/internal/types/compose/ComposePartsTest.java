package dev.suil.internal.types.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.compose.ComposeLimit.Program;
import dev.suil.resource.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComposePartsTest {

    private static final String FILE = """
            services:
              web: {build: {context: ., args: {A: one}}, image: app, configs: [page], depends_on: [db], networks: [back]}
              worker: {image: "app:latest", extends: {service: db}}
              db: {image: postgres, env_file: [../db.env, "${X}.env"], secrets: [{source: key}], volumes: ["./data:/data"]}
            configs: {page: {content: hello}}
            secrets: {key: {file: /etc/my key}}
            networks: {back: {internal: false}, outside: {external: true, labels: [a]}}
            volumes: {files: {driver: local, labels: [x]}}
            """;

    private static ComposeFile file(String text) {
        return ComposeFile.of(new ComposeProject("shop", "/srv/shop", ""), Bytes.of(text));
    }

    @ParameterizedTest
    @CsvSource({
        "A: one, A: two, build web",
        "hello, bye, service web",
        "my key, other, service db;service worker",
        "internal: false, internal: true, network shop_back",
        "driver: local, driver: nfs, volume shop_files",
        "labels: [x], labels: [y],",
        "labels: [a], labels: [b],",
        "postgres, mariadb,",
        "{content: hello}, {  content: \"hello\" },"
    })
    void editChangesOnlyWhatItAffects(String from, String to, String subjects) {
        Set<ComposePart> changed = new HashSet<>(file(FILE.replace(from, to)).parts());
        file(FILE).parts().forEach(changed::remove);

        assertThat(changed.stream().map(ComposePart::subject).distinct())
                .containsExactlyInAnyOrder(subjects == null ? new String[0] : subjects.split(";", -1));
    }

    @Test
    void filesAreWatchedButDataIsNot() {
        assertThat(ComposePart.lines(file(FILE).parts()).lines())
                .contains("service worker file /srv/db.env", "build web folder /srv/shop", "build web skip data")
                .containsSubsequence("project + stop web worker", "project + stop db")
                .noneMatch(line -> line.contains("$"));
        assertThat(file(FILE.replace("./data:", ".:")).parts())
                .noneMatch(part -> part.mark().equals("folder"));
    }

    @Test
    void imageThatAServiceBuildsIsNotPulled() {
        String plain = FILE.replace(", extends: {service: db}", "");

        assertThat(file(plain).services()).containsEntry("worker", "").containsEntry("db", "postgres");
    }

    @Test
    void onlyProgramsThatIgnoreAPartRefuseTheFile() {
        List<ComposeLimit> limits = file(FILE).limits();

        assertThat(limits)
                .flatMap(ComposeLimit::programs)
                .doesNotContain(Program.OTHER)
                .hasSize(3);
        assertThat(file(FILE.replace("configs: [page], ", "")).limits()).isEmpty();
    }
}
