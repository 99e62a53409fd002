package dev.suil.internal.importer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HostPatternTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "web | web",
                "web[1:3] | web1 web2 web3",
                "web[08:10].example.com | web08.example.com web09.example.com web10.example.com",
                "web[0:10:5] | web0 web5 web10",
                "web[:2] | web0 web1 web2",
                "db-[a:c] | db-a db-b db-c",
                "r[1:2]-[x:y] | r1-x r1-y r2-x r2-y",
                "[1:2].example.com | 1.example.com 2.example.com",
                "[2001:db8::1] | 2001:db8::1",
                "2001:db8::1 | 2001:db8::1"
            })
    void rangesBecomeHosts(String text, String names) {
        HostPattern pattern = HostPattern.of(text);

        assertThat(pattern.names()).containsExactly(names.split(" "));
        assertThat(pattern.port()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"web:2222, web", "web[1:1]:2222, web1", "192.0.2.7:2222, 192.0.2.7", "[2001:db8::1]:2222, 2001:db8::1"})
    void portIsNotPartOfTheName(String text, String name) {
        HostPattern pattern = HostPattern.of(text);

        assertThat(pattern.names()).containsExactly(name);
        assertThat(pattern.port()).isEqualTo("2222");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web[3:1]", "web[1:c]", "web[1,2]", "web[", "web[1:2:x]", "web[0:999999999]"})
    void invalidRangeHasNoHosts(String text) {
        assertThat(HostPattern.of(text).names()).isEmpty();
    }

    @Test
    void manyRangesDoNotExhaustMemory() {
        assertThat(HostPattern.of("x[0:99999][0:99999][0:99999]").names()).isEmpty();
    }
}
