// Echo. A node keeps nothing, so a crash takes nothing. If a message is lost, the client asks again.

ask("echo", (value, request) => answer(request, value));

client(100, "N1", "echo", "hello");
client(400, "N2", "echo", 42);
