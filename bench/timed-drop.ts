// Makes a node drop packets for exactly one second. The kernel keeps the time, because a rule takes effect at an
// unknown moment of the 10 to 40 ms for which `nft` runs.
import { quote } from '../harness/access.ts'
import type { Bench } from './bench.ts'

export const dropMs = 1000

/** Resolves after the drop with its start on CLOCK_MONOTONIC, which a container shares with its host, in ns. */
export async function timedDrop(node: string, match: string, { access, signal }: Bench): Promise<bigint> {
  const script = `import subprocess, sys, time
start = int(time.time() + 1.5)
end = start + ${dropMs / 1000}
rule = f"{sys.argv[1]} meta time >= {start} meta time < {end} drop"
table = "table inet haywire_bench { chain in { type filter hook input priority -300; %s; }; }\\n" % rule
subprocess.run(["nft", "-f", "-"], input=table, text=True, check=True)
time.sleep(end - time.time())
subprocess.run(["nft", "delete", "table", "inet", "haywire_bench"], check=True)
print(start * 10**9 - time.time_ns() + time.monotonic_ns())`
  const { code, stdout, stderr } = await access
    .root(node)
    .run(`python3 -c ${quote(script)} ${quote(match)}`, { signal, timeoutMs: 20_000 })
  if (code !== 0) throw new Error(`${node}: ${stderr.trim()}`)
  return BigInt(stdout.trim())
}
