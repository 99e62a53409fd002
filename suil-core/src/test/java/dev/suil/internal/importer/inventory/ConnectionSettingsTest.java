package dev.suil.internal.importer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionSettingsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ansible_host | 192.0.2.1 | {SSH_HOST=192.0.2.1}",
                "ansible_become | true | {SUDO=true}",
                "ansible_connection | local | {CONNECTOR=local}",
                "ansible_connection | ssh | {}",
                "ansible_become_method | sudo | {}",
                "ansible_python_interpreter | /usr/bin/python3 | {}",
                "ansible_host_key_checking | false | {SSH_ACCEPT_UNKNOWN_HOSTS=true}",
                "ansible_host_key_checking | true | {}",
                "ansible_ssh_common_args | -o StrictHostKeyChecking=no -oUserKnownHostsFile=/dev/null -C"
                        + " | {SSH_ACCEPT_UNKNOWN_HOSTS=true}",
                "ansible_ssh_common_args | -J a,b -A -F /etc/ssh/x"
                        + " | {SSH_FORWARD_AGENT=true, SSH_CONFIG_FILE=/etc/ssh/x, SSH_PROXY_JUMP=a,b}",
                "ansible_ssh_extra_args | -o 'ConnectTimeout 5' -o UserKnownHostsFile=hosts"
                        + " | {SSH_KNOWN_HOSTS_FILE=hosts, SSH_CONNECT_TIMEOUT=5}",
                "ansible_ssh_common_args | -o ProxyCommand=\"ssh -p 2222 -W %h:%p ops@jump\" | {SSH_PROXY_JUMP=ops@jump:2222}",
                "ansible_ssh_common_args | -o 'ProxyCommand ssh jump -W %h:%p' | {SSH_PROXY_JUMP=jump}"
            })
    void variableIsConvertedToEquivalentSettings(String name, String value, String keys) {
        ConnectionSettings settings = settings(name, value);

        assertThat(new TreeMap<>(settings.keys())).hasToString(keys);
        assertThat(settings.complete()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ansible_connection | docker | {}",
                "ansible_become_method | su | {}",
                "ansible_shell_allow_world_readable_temp | true | {}",
                "ansible_ssh_common_args | -A -o ProxyCommand='nc -X 5 %h %p' | {SSH_FORWARD_AGENT=true}",
                "ansible_ssh_common_args | -L 80:localhost:80 | {}"
            })
    void variableWithoutEquivalentSettingsIsIncomplete(String name, String value, String keys) {
        ConnectionSettings settings = settings(name, value);

        assertThat(new TreeMap<>(settings.keys())).hasToString(keys);
        assertThat(settings.complete()).isFalse();
    }

    private static ConnectionSettings settings(String name, String value) {
        return ConnectionSettings.of(
                name,
                PythonLiteral.read(value, Origin.file("hosts")) instanceof Scalar scalar
                                && scalar.type() != Scalar.Type.TEXT
                        ? scalar
                        : Scalar.text(value, Origin.file("hosts")));
    }
}
