"""Answers with the request that it got. It never answers /wait."""
import asyncio
import resource


async def answer(reader, writer):
    request = await reader.readuntil(b"\r\n\r\n")
    if request.startswith(b"GET /wait"):
        await reader.read()
    else:
        writer.write(b"HTTP/1.0 200 OK\r\n\r\n" + request)
    writer.close()


async def serve():
    await (await asyncio.start_server(answer, "127.0.0.1", 8080, backlog=2000)).serve_forever()


resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
asyncio.run(serve())
