// The Redis preset finds a Sentinel on another host, and waits for a replica only if asked to.
import { expect, test } from 'vitest'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('redis')

const cli = `cli() {
  case "$2:$3 \${4:-$(cat)}" in
    'node:6379 client') echo 'id=1 addr=watcher:5 laddr=node:6379 fd=8 name=sentinel-1f-cmd age=1' ;;
    'watcher:26379 info'*) echo "master0:name=ours,status=ok $MORE" ;;
    watcher:26379*ours) echo "master 7000 \${QUORUM:-OK} 3 usable" ;;
    master:7000*) cat >/dev/null; echo "$ANSWER" ;;
  esac
}`

test.for<[Record<string, string>, string]>([
  [{ ANSWER: 'OK 0' }, '0 OK 0'],
  [{ ANSWER: 'OK 0', REDIS_WAIT_REPLICAS: '1' }, '1 OK 0'],
  [{ ANSWER: 'OK 1', REDIS_WAIT_REPLICAS: '1' }, '0 OK 1'],
  [{ ANSWER: 'READONLY 2' }, '1 READONLY 2'],
  [{ QUORUM: 'NOQUORUM' }, '1 No Sentinel with quorum names a master'],
  [{ MORE: 'master1:name=theirs' }, '1 Sentinel has several masters; set REDIS_MASTER_SET'],
])('a write with %o', ([variables, expected]) => {
  expect(run('write', cli, { HAYWIRE_ADDRESSES: 'node', ...variables })).toBe(expected)
})
