package dev.suil.ssh.internal.transport.openssh;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A message for a {@link ControlSocket}, in the encoding of the SSH protocol (RFC 4251). */
final class Packet {

    static final int OPEN = 90;
    static final int OPENED = 91;
    static final int NOT_OPENED = 92;
    static final int WINDOW = 93;
    static final int DATA = 94;
    static final int ERROR_DATA = 95;
    static final int EOF = 96;
    static final int CLOSE = 97;
    static final int REQUEST = 98;
    static final int SUCCESS = 99;
    static final int FAILURE = 100;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** Starts a channel message. The byte before its type is the length of the padding, which is always 0. */
    static Packet of(int type) {
        Packet packet = new Packet();
        packet.bytes.write(0);
        packet.bytes.write(type);
        return packet;
    }

    /** Reads a string of a received message. */
    static String text(ByteBuffer from) {
        return StandardCharsets.UTF_8.decode(data(from)).toString();
    }

    /** Reads a string of a received message, without copying it. */
    static ByteBuffer data(ByteBuffer from) {
        int length = from.getInt();
        ByteBuffer data = from.slice(from.position(), length);
        from.position(from.position() + length);
        return data;
    }

    Packet number(int value) {
        for (int shift = 24; shift >= 0; shift -= 8) {
            bytes.write(value >>> shift);
        }
        return this;
    }

    Packet flag(boolean value) {
        bytes.write(value ? 1 : 0);
        return this;
    }

    Packet string(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        return string(encoded, 0, encoded.length);
    }

    Packet string(byte[] value, int from, int length) {
        number(length).bytes.write(value, from, length);
        return this;
    }

    /** The message after its length. */
    ByteBuffer framed() {
        return ByteBuffer.allocate(Integer.BYTES + bytes.size())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .flip();
    }
}
