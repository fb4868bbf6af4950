// Client libraries with their default settings. Arguments: a name of `clients`, a host, a port and a name of `modes`.
const { randomBytes, randomInt } = require("node:crypto");
const { createInterface } = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const [name, host, port, mode] = process.argv.slice(2);
const account = { host, port: Number(port), user: "root", database: "bank" };

// A client can echo a text after some seconds, and send a request that the faults select.
function mysql(connection, rows) {
  const run = async (text, values) => rows(await connection.query(text, values));
  return {
    run,
    echo: async (text, seconds) => (await run("SELECT ? AS text, sleep(?)", [text, seconds]))[0].text,
    charge: () => run("INSERT INTO charges (amount) VALUES (7)"),
    close: () => connection.end(),
  };
}

async function mysql2(options) {
  return mysql(await require("mysql2/promise").createConnection({ ...account, ...options }), ([rows]) => rows);
}

const clients = {
  async mariadb() {
    const connectTimeout = 60_000; // a busy machine needs more than the default of a second
    return mysql(await require("mariadb").createConnection({ ...account, connectTimeout }), (rows) => rows);
  },
  mysql2: () => mysql2({}),
  "mysql2-compressed": () => mysql2({ compress: true }),
  async pg() {
    const client = new (require("pg").Client)({ ...account, user: "postgres", database: "postgres" });
    await client.connect();
    return {
      echo: async (text, seconds) => (await client.query("SELECT $1::text, pg_sleep($2)", [text, seconds])).rows[0].text,
      charge: () => client.query("INSERT INTO charges DEFAULT VALUES"),
      close: () => client.end(),
    };
  },
  async ioredis() {
    const client = new (require("ioredis"))(account.port, host);
    return {
      async echo(text, seconds) {
        const [none, echoed] = await Promise.all([seconds ? client.blpop("none", seconds) : null, client.echo(text)]);
        return none ?? echoed;
      },
      charge: () => client.incr("charges"),
      close: () => client.quit(),
    };
  },
  async fetch() {
    const post = async (path, body) => (await fetch(`http://${host}:${port}${path}`, { method: "POST", body })).text();
    return { echo: (text) => post("/echo", text), charge: () => post("/charge", "{}"), close() {} };
  },
};

const lines = createInterface({ input: process.stdin });

const modes = {
  // Sends each line as a statement at once, and prints the outcomes in the order of the responses.
  async pipeline() {
    const statements = lines[Symbol.asyncIterator](); // it keeps the lines that arrive while the client connects
    const client = await clients[name]();
    for await (const line of statements) {
      client.run(line).then(
        (result) => console.log(result.insertId ? `id ${result.insertId}` : String(Object.values(result[0] ?? {}))),
        (error) => console.log(error.errno ?? error.message),
      );
    }
    await client.close();
  },

  // Shares each connection among several users until the input ends. Prints the number of echoes, or the first wrong one.
  async load() {
    let ended = false;
    let echoes = 0;
    lines.on("close", () => (ended = true));
    async function use(client) {
      for (let i = 0; i < 12; i++) {
        await sleep(randomInt(60));
        if (randomInt(4) === 0) {
          await client.charge().catch(() => {});
        }
        const text = randomBytes(1 + randomInt([10, 10, 1000, 100_000][randomInt(4)])).toString("hex");
        const got = await client.echo(text, [0, 0, 0, 0.08][randomInt(4)]);
        if (got !== text) {
          throw new Error(`sent ${text.slice(0, 20)}, got ${String(got).slice(0, 20)}`);
        }
        echoes++;
      }
    }
    async function connect() {
      while (!ended) {
        const client = await clients[name]();
        await Promise.all([use(client), use(client), use(client)]);
        await client.close();
      }
    }
    await Promise.all([connect(), connect(), connect()]);
    console.log(`${echoes} echoes`);
  },
};

modes[mode]().catch((error) => {
  console.log(error.message);
  process.exit(1);
});
