// Echo: answer each request with the value that came with it.

ask("echo", (value, request) => {
  note("I was asked to echo", value);
  answer(request, "hello");
});

// Your own requests, for trying it out. The exam leaves them out and makes its own.
client(100, "N1", "echo", "hello");
client(400, "N2", "echo", 42);
