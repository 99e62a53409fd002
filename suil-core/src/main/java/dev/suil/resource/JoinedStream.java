package dev.suil.resource;

import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;

/** Reads several contents one after the other, with only one of them open at a time. */
final class JoinedStream extends InputStream {

    private final Iterator<Bytes> parts;
    private InputStream current = InputStream.nullInputStream();

    JoinedStream(Iterator<Bytes> parts) {
        this.parts = parts;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        int read = current.read(into, from, most);
        while (read < 0 && parts.hasNext()) {
            current.close();
            current = parts.next().open();
            read = current.read(into, from, most);
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
