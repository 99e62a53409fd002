"""On the load balancer: keeps 1,005 requests of 200 visitors open, and prints the status that another visitor gets."""
import resource
import socket
import ssl

resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
tls = ssl.create_default_context(cafile="/root/shop.crt")


def ask(visitor, path):
    plain = socket.create_connection(("127.0.0.1", 443), 30, (f"127.0.1.{visitor}", 0))
    connection = tls.wrap_socket(plain, server_hostname="shop.example.com")
    connection.sendall(f"GET {path} HTTP/1.1\r\nHost: shop.example.com\r\n\r\n".encode())
    return connection


waiting = [ask(1 + number % 200, "/wait") for number in range(1005)]
print(ask(201, "/").recv(12).decode())
