package dev.suil.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.yaml.YamlReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ToJavaTest {

    @Test
    void valuesBecomeJavaMapsListsAndScalars() {
        assertThat(java("a: [1, x, true, null]\nb: {c: 1.10}\n"))
                .isEqualTo(Map.of("a", Arrays.asList(1L, "x", true, null), "b", Map.of("c", new BigDecimal("1.10"))));
    }

    @Test
    void numbersThatJsonCannotRepresentBecomeStrings() {
        assertThat(java("[0644, 18446744073709551616, 0x1F, .inf, -3]"))
                .isEqualTo(List.of("0644", new BigInteger("18446744073709551616"), 31L, ".inf", -3L));
    }

    private static @Nullable Object java(String yaml) {
        byte[] bytes = ("v:\n  " + yaml.replace("\n", "\n  ")).getBytes(StandardCharsets.UTF_8);
        Mapping root = (Mapping)
                Objects.requireNonNull(YamlReader.readPlain(bytes, "x").root());
        return Objects.requireNonNull(root.entries().get("v")).toJava();
    }
}
