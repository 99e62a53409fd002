"""Runs a command through agent.py. Arguments: the path of QEMU's two pipes without .in and .out, then the command."""
import base64, os, sys, threading

number = os.urandom(6).hex().encode()
requests, replies = open(sys.argv[1] + ".in", "wb"), open(sys.argv[1] + ".out", "rb")


def send(kind, data):
    requests.write(b"\n%s %s %s\n" % (number, kind, base64.b64encode(data)))
    requests.flush()


def feed():
    while not os.isatty(0) and (data := os.read(0, 2048)):
        send(b"in", data)
    send(b"in", b"")


send(b"run", b"\0".join(map(os.fsencode, sys.argv[2:])))
threading.Thread(target=feed, daemon=True).start()
for line in replies:
    if line.startswith(number):
        _, kind, data = line.rstrip(b"\n").split(b" ")
        data = base64.b64decode(data)
        if kind == b"end":
            os._exit(int(data))
        stream = (sys.stdout if kind == b"out" else sys.stderr).buffer
        stream.write(data)
        stream.flush()
os._exit(255)  # the node is off
