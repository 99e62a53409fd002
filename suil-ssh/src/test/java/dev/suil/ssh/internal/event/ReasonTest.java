package dev.suil.ssh.internal.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class ReasonTest {

    /** Output samples from real programs, each with the line that names the cause. */
    static Stream<Arguments> outputs() {
        return Stream.of(
                Arguments.of("""
                        Cloning into '/srv/app'...
                        fatal: could not read Username for 'https://example.com': terminal prompts disabled
                        """, "fatal: could not read"),
                Arguments.of("""
                        error: Your local changes to the following files would be overwritten by checkout:
                        \tindex.html
                        Please commit your changes or stash them before you switch branches.
                        Aborting
                        """, "error: Your local changes"),
                Arguments.of("""
                        mount: /srv/data: special device /dev/sdz1 does not exist.
                               dmesg(1) may have more information after failed mount system call.
                        """, "mount: /srv/data: special device"),
                Arguments.of("""
                        Reading package lists...
                        E: Unable to locate package tre
                        """, "E: Unable to locate package tre"),
                Arguments.of("""
                        nginx: [emerg] unknown directive "lisen" in /etc/nginx/nginx.conf:3
                        nginx: configuration file /etc/nginx/nginx.conf test failed
                        """, "nginx: [emerg] unknown directive"),
                Arguments.of("""
                        dpkg: error processing package web (--configure):
                         installed web package post-installation script subprocess returned error exit status 1
                        Errors were encountered while processing:
                         web
                        E: Sub-process /usr/bin/dpkg returned an error code (1)
                        """, "dpkg: error processing package web"),
                Arguments.of("""
                        tar: missing.tgz: Cannot open: No such file or directory
                        tar: Error is not recoverable: exiting now
                        """, "tar: missing.tgz: Cannot open"),
                Arguments.of("""
                        Traceback (most recent call last):
                          File "x.py", line 1, in <module>
                        ValueError: no port
                        """, "ValueError: no port"),
                Arguments.of("""
                        ls: unrecognized option '--al'
                        Try 'ls --help' for more information.
                        """, "ls: unrecognized option"),
                Arguments.of(
                        "AH00526: Syntax error on line 1 of /a:\nInvalid command 'X'\nThe error log may have more.\n",
                        "AH00526: Syntax error on line 1 of /a: Invalid command 'X'"),
                Arguments.of("""
                        munin-node.service was started and failed at once
                        munin-node.service: Referenced but unset environment variable evaluates to an empty string: DAEMON_ARGS
                        munin-node.service: Main process exited, code=exited, status=1/FAILURE
                        munin-node.service: Failed with result 'exit-code'.
                        Stopped munin-node.service - Munin Node.
                        """, "munin-node.service exited with status 1; look in its own log"),
                Arguments.of("""
                        shop.service: Main process exited, code=killed, status=9/KILL
                        shop.service: Scheduled restart job, restart counter is at 1.
                        """, "shop.service was killed by signal KILL"),
                Arguments.of("""
                        shop.service: Can't open PID file /run/shop.pid (yet?) after start: No such file or directory
                        shop.service: Failed with result 'protocol'.
                        Failed to start shop.service - Shop.
                        """, "shop.service: Can't open PID file"),
                Arguments.of("""
                        restarting the shop
                        Job for shop.service failed because the control process exited with error code.
                        See "systemctl status shop.service" and "journalctl -xeu shop.service" for details.
                        """, "shop.service failed; look in its own log"),
                Arguments.of("""
                        Job for shop.service failed because the control process exited with error code.
                        Dec 30 12:00:00 web-01 shop[70]: Failed to start the server: the port is in use
                        Dec 30 12:00:00 web-01 systemd[1]: Failed to start shop.service - Shop.
                        """, "Dec 30 12:00:00 web-01 shop[70]: Failed to start the server"),
                Arguments.of(
                        "2026/12/31 05:14:32 [emerg] 13#13: invalid parameter in /a:3\n", "invalid parameter in /a:3"),
                Arguments.of("step 1\nstep 2\nthe disk is full\n", "the disk is full"),
                Arguments.of("\tonly this\n", "only this"));
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void theLineThatNamesTheCauseIsFound(String output, String line) {
        assertThat(Reason.in(output))
                .hasValueSatisfying(found -> assertThat(found).startsWith(line));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            E: Unable to locate package ngnix                     | correct the name 'ngnix'
            Error: Unable to find a match: ngnix                  | correct the name 'ngnix'
            bash: line 1: mkae: command not found                 | no program 'mkae'
            curl: (22) The requested URL returned error: 404      | correct the URL
            """)
    void knownOutputHasAdvice(String output, String advice) {
        assertThat(Reason.advice(output))
                .hasValueSatisfying(found -> assertThat(found).contains(advice));
    }

    @Test
    void emptyOutputHasNoReason() {
        assertThat(Reason.in("\n\n")).isEmpty();
    }
}
