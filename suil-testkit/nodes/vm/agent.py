"""Runs the commands of client.py in a node, over a serial port, so that they work without the network.

Each message is a line: the number of the command, a kind, and data in base64.
"""
import base64, glob, os, queue, subprocess, threading

ENVIRONMENT = {"HOME": "/root", "USER": "root", "LOGNAME": "root", "LANG": "C.UTF-8", "TERM": "dumb",
               "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
port = os.open(glob.glob("/dev/vport*p1")[0], os.O_RDWR)
replies, lock, inputs = open(port, "wb", closefd=False), threading.Lock(), {}


def start(work, *args):
    thread = threading.Thread(target=work, args=args, daemon=True)
    thread.start()
    return thread


def send(number, kind, data):
    with lock:
        replies.write(b"\n%s %s %s\n" % (number, kind, base64.b64encode(data)))
        replies.flush()


def copy(number, kind, stream):
    while data := stream.read1(2048):
        send(number, kind, data)


def feed(chunks, stream):
    try:
        with stream:
            while data := chunks.get():
                stream.write(data)
                stream.flush()
    except BrokenPipeError:
        pass


def run(number, words):
    pipe = subprocess.PIPE
    process = subprocess.Popen([b"env", *words], stdin=pipe, stdout=pipe, stderr=pipe, env=ENVIRONMENT)
    start(feed, inputs[number], process.stdin)
    errors = start(copy, number, b"err", process.stderr)
    copy(number, b"out", process.stdout)
    errors.join()
    status = process.wait()
    del inputs[number]
    send(number, b"end", b"%d" % (status if status >= 0 else 128 - status))


with open("/dev/kmsg", "w") as log:
    log.write("<2>suil-node: agent\n")
for line in open(port, "rb", closefd=False):
    try:
        number, kind, data = line.rstrip(b"\n").split(b" ")
        data = base64.b64decode(data)
    except ValueError:
        continue  # a client was ended in the middle of a line
    if kind == b"run":
        inputs[number] = queue.SimpleQueue()
        start(run, number, data.split(b"\0"))
    elif chunks := inputs.get(number):
        chunks.put(data)
