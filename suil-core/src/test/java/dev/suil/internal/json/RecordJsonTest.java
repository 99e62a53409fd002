package dev.suil.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RecordJsonTest {

    public record Step(String name, long took, @Nullable Integer status) {}

    public record Run(
            @Nullable String ended, boolean interrupted, List<Step> steps, Map<String, List<String>> modules) {}

    @Test
    void nonNullComponentsAreWrittenByNameInOrder() throws IOException {
        Run run = new Run(
                null,
                true,
                List.of(new Step("connect", 5, null), new Step("apply", 7, 1)),
                Map.of("base", List.of("file /etc/motd")));

        assertThat(text(run))
                .isEqualTo("{\"interrupted\":true,\"steps\":[{\"name\":\"connect\",\"took\":5},"
                        + "{\"name\":\"apply\",\"took\":7,\"status\":1}],\"modules\":{\"base\":[\"file /etc/motd\"]}}");
    }

    private static String text(Record record) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonOutput.line(out, json -> RecordJson.write(record, json));
        return out.toString(StandardCharsets.UTF_8);
    }
}
