package dev.suil.internal.types.lines;

import java.util.List;
import java.util.regex.Pattern;

/** Tells what the removal of a whole drop-in of sshd or sudo does to the access to a host. */
public final class DropIns {

    private static final Pattern OF_SSHD = Pattern.compile("/etc/ssh/sshd_config\\.d/[^/]+");

    /** Settings that admit more than any other value does. */
    private static final Pattern OPENS = Pattern.compile("(?i)(((Password|KbdInteractive|ChallengeResponse|Hostbased"
            + "|GSSAPI|Kerberos)Authentication|Permit(RootLogin|EmptyPasswords|Tunnel|UserEnvironment)|GatewayPorts"
            + "|(X11|Allow(Tcp|Agent|StreamLocal))Forwarding)[\\s=]+\"?yes\"?|TrustedUserCAKeys[\\s=]+/.*)");

    private static final Pattern NEUTRAL = Pattern.compile("(?i)|#.*|(Match|Banner|DebianBanner|Print(Motd|LastLog)"
            + "|LogLevel|SyslogFacility|ClientAlive\\w+|TCPKeepAlive|UseDNS|Compression|IPQoS)[\\s=].*");

    /** Lines of sudoers that restrict nothing, although they give no right. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?s)\\w+_Alias.*|Defaults\\S*\\s+(!authenticate|!requiretty|env_keep\\s*\\+=\\s*\"[^\"]*\")");

    private static final Pattern ALIASES = Pattern.compile("(?m)^[ \\t]*(User|Runas|Host|Cmn?d)_Alias[ \\t]+(.*)");
    private static final Pattern ALIAS = Pattern.compile("(?:^|(?<!\\\\):)\\s*([A-Z][A-Z0-9_]*)\\s*=");

    private DropIns() {}

    public static boolean isOfSshd(String path) {
        return OF_SSHD.matcher(path).matches();
    }

    public static boolean isOfSudo(String path) {
        return path.startsWith("/etc/sudoers.d/");
    }

    /** The settings of sshd that let more users in, or let them do more. */
    public static List<String> opening(String content) {
        return content.lines()
                .map(String::strip)
                .filter(line -> OPENS.matcher(line).matches())
                .toList();
    }

    /** The lines without which users may be able to do more. */
    public static List<String> restrictions(String path, String content) {
        return (isOfSshd(path)
                        ? content.lines()
                                .map(String::strip)
                                .filter(line -> !OPENS.matcher(line).matches()
                                        && !NEUTRAL.matcher(line).matches())
                        : AccessFiles.rules(content).stream()
                                .filter(rule -> AccessFiles.isLimit(path, rule))
                                .map(String::strip)
                                .filter(rule -> !HARMLESS.matcher(rule).matches()))
                .toList();
    }

    /** The aliases that a file of sudo defines, each as {@code Cmnd_Alias NAME}. Every kind has its own names. */
    public static List<String> aliases(String content) {
        return ALIASES.matcher(content.replaceAll("\\\\[ \\t]*\\r?\\n", " "))
                .results()
                .flatMap(line -> ALIAS.matcher(line.group(2).replaceFirst("(?<!\\\\)#(?!\\d).*", ""))
                        .results()
                        .map(name -> line.group(1).replace("Cmd", "Cmnd") + "_Alias " + name.group(1)))
                .toList();
    }
}
