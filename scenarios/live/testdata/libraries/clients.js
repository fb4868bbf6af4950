// Runs the clients for Node.js. /tmp/working exists once all have worked, /tmp/failed if one failed.
const fs = require('fs');
const { setTimeout: sleep } = require('timers/promises');

const pause = 400;

// Each client connects, and returns a function that sends one round of requests.
const clients = [
  async () => async () => (await fetch('https://web:8443/page')).text(),
  async () => {
    const redis = new (require('ioredis'))('redis');
    return () => redis.multi().set('key', 1).get('key').exec();
  },
  async () => {
    const pool = new (require('pg').Pool)({ host: 'postgresql', user: 'postgres' });
    return () => pool.query('SELECT $1::int', [7]);
  },
  async () => {
    const parcels = new (require('mongodb').MongoClient)('mongodb://mongodb').db('shop').collection('parcels');
    return () => parcels.insertOne({});
  },
  async () => {
    const channel = await (await require('amqplib').connect('amqp://rabbitmq')).createConfirmChannel();
    await channel.assertQueue('confirmed');
    return () => {
      channel.sendToQueue('confirmed', Buffer.from('parcel'));
      return channel.waitForConfirms();
    };
  },
  async () => {
    const bus = await require('nats').connect({ servers: 'nats' });
    return () => bus.flush();
  },
];

function fail(error) {
  console.error(error);
  fs.writeFileSync('/tmp/failed', String(error.stack));
}

async function keepRunning(round) {
  for (;;) {
    await sleep(pause);
    await round();
  }
}

async function main() {
  for (const connect of clients) {
    const round = await connect();
    await round();
    keepRunning(round).catch(fail);
  }
  fs.writeFileSync('/tmp/working', '');
}

main();
