package dev.suil.internal.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.data.ArrayEntries;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentReaderTest {

    private static final Origin HERE = new Origin("data/common.yaml", 1, 1);

    @ParameterizedTest
    @CsvSource({
        "ssh_accept_unknown_hosts,yes,BOOLEAN,true",
        "ssh_allow_agent,NO,BOOLEAN,false",
        "ssh_look_for_keys,On,BOOLEAN,true",
        "ssh_forward_agent,off,BOOLEAN,false",
        "sudo,True,BOOLEAN,true",
        "sudo,no,BOOLEAN,false",
        "sudo,auto,TEXT,auto",
        "ssh_port,2222,INTEGER,2222",
        "ssh_connect_timeout,1.5,FLOAT,1.5",
        "confirm,no,BOOLEAN,false",
        "confirm,30,FLOAT,30",
        "ssh_user,yes,TEXT,yes"
    })
    void valueGetsTheTypeOfItsKey(String key, String written, Scalar.Type type, String text) {
        Mapping typed = DeploymentReader.typed(deployment(key, written));
        assertThat(typed.entries().get(key)).isEqualTo(new Scalar(type, text, HERE));
    }

    @ParameterizedTest
    @CsvSource({"yes,60", "no,0", "0,0", "90,90"})
    void confirmationTimeoutComesFromItsKey(String written, int seconds) {
        assertThat(DeploymentReader.read("web-01", deployment("confirm", written))
                        .confirm())
                .hasSeconds(seconds);
    }

    private static Mapping deployment(String key, String written) {
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        entries.add(key, HERE, Scalar.text(written, HERE));
        return new Mapping(entries.build(), HERE);
    }
}
