// Inserts rows through one node-postgres connection until the file "stop" exists, and prints how many.
// See ../first-hour.
const { existsSync } = require("fs");
const { setTimeout: sleep } = require("timers/promises");
const { Client } = require("pg");

async function main() {
  const client = new Client({ connectionString: process.env.CONNECTION });
  await client.connect();
  let rows = 0;
  for (; !existsSync("stop"); rows++) {
    await client.query("INSERT INTO visits VALUES ($1)", ["node"]);
    await sleep(50);
  }
  await client.end();
  console.log(rows);
}

main();
