package dev.suil.cli.manpages;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes the manual: a page for suil, and one for each command. */
public final class ManualPages {

    private static final Map<String, String> EXIT_CODES = ordered(
            "0", Messages.text("ManualPages.exitSuccess"),
            "1", Messages.text("ManualPages.exitFailed"),
            "2", Messages.text("ManualPages.exitUsage"),
            "3", Messages.text("ManualPages.exitData"),
            "4", Messages.text("ManualPages.exitChanges"),
            "130", Messages.text("ManualPages.exitInterrupted"));

    private static final Map<String, String> SETTINGS = ordered(
            "SUIL_AGE_KEY", Messages.text("ManualPages.ageKey"),
            "SUIL_AGE_KEY_FILE", Messages.text("ManualPages.ageKeyFile"),
            "SUIL_AGE_RECIPIENT", Messages.text("ManualPages.ageRecipient"),
            "SUIL_SUDO_PASSWORD", Messages.text("ManualPages.sudoPassword"),
            "VISUAL, EDITOR", Messages.text("ManualPages.editor"),
            "SUIL_PAGER, PAGER", Messages.text("ManualPages.pager"),
            "SUIL_CACHE_DIR", Messages.text("ManualPages.cache"),
            "SUIL_NIX_WORKERS", Messages.text("ManualPages.nixWorkers"),
            "SUIL_LOG_COLOR, NO_COLOR", Messages.text("ManualPages.colour"),
            "SUIL_DEBUG", Messages.text("ManualPages.debug"));

    private ManualPages() {}

    /**
     * Writes the pages.
     *
     * @param args the folder, which is created if necessary, and the suil version
     */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        String version = args[1];
        ManualPage overview = new ManualPage("suil", version, Messages.text("ManualPages.summary"));
        overview.section("SYNOPSIS")
                .paragraph("suil [-C DIR] COMMAND [OPTION ...]")
                .paragraph("suil help [NAME | WORD ...]")
                .paragraph("suil")
                .section("DESCRIPTION")
                .paragraph(Messages.text("ManualPages.description"))
                .paragraph(Messages.text("HelpText.names"))
                .section("COMMANDS");
        for (String name : Commands.NAMES) {
            Definition definition = Commands.named(name).orElseThrow().definition();
            overview.item("suil-" + name + "(1)", definition.summary());
            Files.writeString(
                    folder.resolve("suil-" + name + ".1"),
                    ManualPage.of(name, definition, Options.COMMON, version).toString());
        }
        overview.section("EXIT STATUS")
                .items(EXIT_CODES)
                .section("ENVIRONMENT")
                .paragraph(Messages.text("ManualPages.dotEnv"))
                .items(SETTINGS);
        Files.writeString(folder.resolve("suil.1"), overview.toString());
    }

    private static Map<String, String> ordered(String... pairs) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
