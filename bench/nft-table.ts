// Times how long `nft` takes to add a table. The timing runs on the node, because SSH is not precise enough.
import { quote } from '../harness/access.ts'
import type { Bench } from './bench.ts'

/** Resolves with ms, and deletes the table again. Its name includes its family: `inet haywire_bench`. */
export async function timeNft(
  node: string,
  { name, rules }: { name: string; rules: string },
  { access, signal }: Bench,
): Promise<number> {
  const script = `import subprocess, sys, time
rules = sys.stdin.buffer.read()
asked = time.monotonic()
subprocess.run(["nft", "-f", "-"], input=rules, check=True)
print((time.monotonic() - asked) * 1000)
subprocess.run(["nft", "delete", "table", *sys.argv[1:]], check=True)`
  const { code, stdout, stderr } = await access
    .root(node)
    .run(`python3 -c ${quote(script)} ${name}`, { stdin: rules, signal, timeoutMs: 20_000 })
  if (code !== 0) throw new Error(`${node}: ${stderr.trim()}`)
  return Number(stdout)
}
