package dev.suil.internal.types.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A kernel setting that is not in force, or will not stay so, gets a warning. */
class SysctlWarningsTest {

    @Test
    void onlyFilesThatAreReadLaterAreNamed() {
        Facts facts = facts("vm/swappiness", "10", """
                /etc/sysctl.d/10-early.conf:vm.swappiness=1
                /etc/sysctl.d/99-zz-suil.conf:vm/swappiness = 5
                /etc/sysctl.d/local.conf:-vm.swappiness = 2
                /etc/sysctl.d/same.conf:vm.swappiness=3
                /etc/sysctl.d/same.conf:vm.swappiness=10
                /etc/sysctl.conf:  vm/swappiness=4
                """);

        assertThat(new SysctlResource("vm/swappiness", "10", "/etc/sysctl.d/99-zz-suil.conf").warnings(facts))
                .extracting(warning -> warning.replaceFirst(",.*", ""))
                .containsExactly("/etc/sysctl.conf sets it to 4", "/etc/sysctl.d/local.conf sets it to 2");
    }

    @Test
    void finalValueAsksForAReboot() {
        String path = "kernel/unprivileged_bpf_disabled";

        assertThat(new SysctlResource(path, "2", "/etc/sysctl.d/99-zz-suil.conf").warnings(facts(path, "1", "")))
                .containsExactly("the kernel keeps 1 until the next boot, and has 2 only then: reboot the host");
        assertThat(new SysctlResource(path, "1", "/etc/sysctl.d/99-zz-suil.conf").warnings(facts(path, "2", "")))
                .isEmpty();
    }

    private static Facts facts(String path, String running, String files) {
        Map<String, SysctlFiles.Values> read =
                SysctlFiles.INSTANCE.parse((files + "end\n").getBytes(UTF_8), List.of(SysctlFiles.ALL.key()));
        return Facts.of(Map.of(
                Sysctls.of(path),
                new Sysctls.Setting(true, true, running),
                SysctlFiles.ALL,
                read.values().iterator().next()));
    }
}
