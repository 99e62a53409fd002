package dev.suil.internal.files;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The files that a work tree tracks, from Git's index in version 2, 3 or 4.
 *
 * @param submodules the recorded commit of each submodule
 * @param skipped the files outside a sparse checkout
 * @param complete false for a sparse or split index, which has only a part of the entries
 */
record GitIndex(Map<String, String> submodules, List<String> skipped, boolean complete) {

    private static final GitIndex UNKNOWN = new GitIndex(Map.of(), List.of(), false);
    private static final int MODE_OFFSET = 24;
    private static final int ID_OFFSET = 40;
    private static final int SUBMODULE_MODE = 0160000;
    private static final int EXTENDED = 0x4000;
    private static final int SKIP_WORKTREE = 0x4000;

    static GitIndex of(Path repository) {
        return GitFolder.of(repository).map(GitIndex::read).orElse(UNKNOWN);
    }

    private static GitIndex read(GitFolder git) {
        try {
            return parse(Files.readAllBytes(git.folder().resolve("index")), git.idLength());
        } catch (IOException | BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return UNKNOWN;
        }
    }

    private static GitIndex parse(byte[] bytes, int idLength) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        ByteBuffer index = ByteBuffer.wrap(bytes).position(4);
        int version = index.getInt();
        if (!text.startsWith("DIRC") || version < 2 || version > 4) {
            return UNKNOWN;
        }
        Map<String, String> submodules = new HashMap<>();
        List<String> skipped = new ArrayList<>();
        String name = "";
        for (int left = index.getInt(); left > 0; left--) {
            int start = index.position();
            int id = start + ID_OFFSET;
            boolean skip = (index.position(id + idLength).getShort() & EXTENDED) != 0
                    && (index.getShort() & SKIP_WORKTREE) != 0;
            // Version 4 stores how a name differs from the one before. The others pad each entry to eight bytes.
            String prefix = version == 4 ? name.substring(0, name.length() - number(index)) : "";
            int end = text.indexOf(0, index.position());
            name = prefix + text.substring(index.position(), end);
            index.position(version == 4 ? end + 1 : start + (end - start + 8) / 8 * 8);
            String path = new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            if (skip) {
                skipped.add(path);
            } else if (index.getInt(start + MODE_OFFSET) == SUBMODULE_MODE) {
                submodules.put(path, HexFormat.of().formatHex(bytes, id, id + idLength));
            }
        }
        skipped.removeIf(path -> path.isEmpty() || path.endsWith("/"));
        return new GitIndex(submodules, skipped, hasOnlyOptionalExtensions(index, idLength));
    }

    /** A reader may ignore an extension whose name starts with a capital letter. */
    private static boolean hasOnlyOptionalExtensions(ByteBuffer index, int checksumLength) {
        while (index.remaining() > checksumLength) {
            int start = index.position();
            int length = index.getInt(start + 4);
            if (length < 0 || !Character.isUpperCase(index.get(start))) {
                return false;
            }
            index.position(start + 8 + length);
        }
        return true;
    }

    /** Git's number of variable length. */
    private static int number(ByteBuffer index) {
        int number = -1;
        byte next;
        do {
            next = index.get();
            number = (number + 1) * 128 + (next & 127);
        } while (next < 0);
        return number;
    }
}
