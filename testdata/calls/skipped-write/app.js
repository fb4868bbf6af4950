// Model-written, after a public bug report.
const express = require('express'), Redis = require('ioredis'), {Pool} = require('pg')
const pool = new Pool({host: 'db', user: 'postgres', password: 'secret', query_timeout: 2000})
pool.on('error', () => {})
const redis = new Redis({host: 'redis', commandTimeout: 1000}).on('error', () => {})
const seen = id => redis.set('webhook:' + id, 1, 'EX', 86400, 'NX').then(r => r === null, () => false)
const app = express().use(express.json()).post('/webhook', async (q, s) => {
  if (!await seen(q.body.id)) await pool.query('insert into bundles values ($1) on conflict do nothing', [q.body.id])
  s.json({received: true})
})
pool.query('create table if not exists bundles(event text primary key)').then(() => app.listen(8000))
