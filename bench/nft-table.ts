// Adds an nft table to a node for a given time. The timing runs on the node, because SSH is not precise enough.
import { quote } from '../harness/access.ts'
import type { Bench } from './bench.ts'

/** CLOCK_MONOTONIC, which a container shares with its host, in ns. */
interface TableTimes {
  asked: bigint
  inForce: bigint
  gone: bigint
}

/** The table's name includes its family, as nft expects: `inet haywire_bench`. */
export async function tableOn(
  node: string,
  { name, rules, lengthMs }: { name: string; rules: string; lengthMs: number },
  { access, signal }: Bench,
): Promise<TableTimes> {
  // Removing the table takes effect as quickly as adding it. nft then waits another 10 to 25 ms for the kernel's
  // cleanup.
  const script = `import subprocess, sys, time
def nft(*words, rules=None):
    asked = time.monotonic_ns()
    subprocess.run(["nft", *words], input=rules, check=True)
    return asked, time.monotonic_ns()
asked, in_force = nft("-f", "-", rules=sys.stdin.buffer.read())
time.sleep(${lengthMs / 1000})
asked_again, _ = nft("delete", "table", *sys.argv[1:])
print(asked, in_force, asked_again + in_force - asked)`
  const { code, stdout, stderr } = await access
    .root(node)
    .run(`python3 -c ${quote(script)} ${name}`, { stdin: rules, signal, timeoutMs: lengthMs + 20_000 })
  const [asked, inForce, gone] = stdout.trim().split(' ')
  if (code !== 0 || !asked || !inForce || !gone) throw new Error(`${node}: ${stderr.trim()}`)
  return { asked: BigInt(asked), inForce: BigInt(inForce), gone: BigInt(gone) }
}
