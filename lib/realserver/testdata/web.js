let charges = 0;
require("node:http")
  .createServer((request, response) => {
    request.resume().on("end", () => {
      if (request.url === "/charge") charges++;
      response.end(String(charges));
    });
  })
  .listen(Number(process.argv[3]), process.argv[2]);
