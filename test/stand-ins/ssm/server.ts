// One SSM On-Prem server: it boots, opens its console, joins the cluster, and serves when the cluster says so.
import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { choice } from './choices.ts'
import { Cluster } from './cluster.ts'
import { openConsole } from './console.ts'
import { Database } from './database.ts'
import { onDisk } from './disk.ts'
import { log } from './log.ts'
import { settings } from './settings.ts'
import { Web } from './web.ts'

// On loopback no namespace ends this process, so it exits with its parent.
process.on('disconnect', () => process.exit())
if (settings.loopback && !process.connected) process.exit()

log('kernel', 'Linux version 3.10.0-1160.25.1.el7.x86_64')
if (settings.gateway) execFileSync('ip', ['route', 'add', 'default', 'via', settings.gateway])
mkdirSync(onDisk('/var/lib/ssm'), { recursive: true })
await delay(choice.bootMs)

const database = new Database()
const web = new Web(database)
const cluster = new Cluster(database, web)
web.cluster = cluster
openConsole(cluster, database)
await cluster.start()
