// Maps the wording of released plans to today's, so that the tests compare what a plan does and not how it is phrased.

/**
 * Replaces released phrases with today's. Apply it to both plans: a released scenario may contain an old phrase itself.
 */
export function inTodaysWords(plan: string): string {
  return [...haStatus, ...ssm, ...zstack, ...expressway, ...generic].reduce(
    (text, [released, today]) => text.replaceAll(released, today),
    plan,
  )
}

type Rewording = [released: string | RegExp, today: string]

/** What `ha_status` must show was a list of fields. */
const haStatus: Rewording[] = [
  ['cluster not-enabled, replication null', 'HA is not enabled'],
  [
    'cluster stopped, replication.role down, replication.peer null, replication.toStandby none',
    'the database is not running; the cluster is not running on this node',
  ],
  [/cluster running(, daemons\..+?)?, (replication\..+?)(, pcsd\..+)?$/gm, '$2; the cluster is running$3$1'],
  [/, pcsd\.(\S+) (\w+), pcsd\.(\S+) (\w+)/g, '; PCSD status: $1: $2, $3: $4'],
  [/, daemons\.(\w+) (\S+), daemons\.(\w+) (\S+), daemons\.(\w+) /g, '; daemons: $1: $2, $3: $4, $5: '],
  ['replication.role master, replication.peer.name', 'replication master, replicating to'],
  ['replication.role slave, replication.peer.name', 'replication slave, replicating from'],
  [/, replication\.peer\.address ([\d.]+)/g, ' ($1)'],
  [/(replication slave, .+), replication\.toStandby none/g, '$1'],
  [', replication.toStandby none', '; no standby connected'],
  [/, writeLag (\d+), flushLag (\d+), replayLag (\d+)/g, ' with lags $1, $2, $3'],
  [/, replication\.toStandby \[clientAddr (\S+), state (.+?)\]/g, '; standby $1 $2'],
  [String.raw`, replication.replayLocation /^[0-9A-F]+\/[0-9A-F]+$/`, '; a replay location'],
  ['failedActions none', 'failed actions: none'],
]

const ssm: Rewording[] = [
  [String.raw`/^(?:ecdsa|ssh)-\S+ \S+(?: \S+)?$/m`, String.raw`/\b(?:ecdsa|ssh)-\S+ AAAA\S+(?: \S+$)?/m`],
  [String.raw`/This server is ready to become the standby\./`, 'This server is ready to become the standby'],
  [
    /\/Deploying HA cluster.*HA cluster has been deployed.*/g,
    'Deploying HA cluster, then Starting Cluster (corosync), then Starting Cluster (pacemaker), ' +
      'then HA cluster has been deployed',
  ],
  [
    /(create and activate|delete) (?!the test account)(.+) on the active server/g,
    '$1 the test account “$2” on the active server',
  ],
  ['the cluster is steady', 'the cluster is healthy'],
  [
    'one master and its streaming slave on the consoles, nothing under way, Normal on the page, and the VIP served ' +
      'by the master',
    'one master that serves the VIP, a streaming slave, no transition in progress, and Normal on the page',
  ],
  ['pages in a row at the VIP', 'pages in a row load at the VIP'],
  ['a product instance registration token of', 'create a product registration token for'],
  [/(\S+) is registered no more/g, 'deregister $1'],
  ['certificates that hold for', 'certificates that expire after'],
  [/a report of ([\w-]+)/g, '$1 sends a report'],
  [
    'licences add up, and are the same on page, REST and in the databases',
    'licence counts add up and match on the page, in REST and in the databases',
  ],
  ['TAB after', 'tab completion of'],
  [', prints what the document shows', ': the output is as documented'],
  ['the question, and each step of the teardown in its order', 'the prompt, and each teardown step in order'],
  ['prints what is expected', 'prints the expected output'],
  ['a newly installed server in the place of', 'reinstall'],
  ['accounts are acknowledged while it lasts', 'accounts are acknowledged during the fault'],
  ['a person logs in', 'a user logs in'],
  [
    'the admin workspace with its tile High Availability Status, after the log-in page',
    'the login page, then the admin workspace with the High Availability Status tile',
  ],
  ['a session that was ended', 'a logged-out session is rejected'],
  ['no page with its cookies, but the log-in', 'its cookies lead only to the login page'],
  ['a log-in by a name that nobody has', 'an unknown user cannot log in'],
  ['the log-in again', 'the login page again'],
  ['latest events of before, the last of them: there was none', 'earlier events, the newest being: none'],
  ['answered "yes", and cut off', 'answered "yes", interrupted'],
  ['nobody serves the VIP', 'no server serves the VIP'],
  [/(\d+) products a second register with (.+) from now on/g, 'start registering $1 products per second with $2'],
  ['products that ask now are registered', 'new products can register'],
  ['products with a wrong token', 'products with an invalid token are refused'],
  ['the door of the products', 'the product endpoint'],
  ['and the way to the GUI', 'with a redirect to the GUI'],
  ['reports in by itself', 'sends periodic reports'],
  ['a report that was answered from now on', 'a new report is answered'],
  [/a contact of ([\w-]+)/g, 'the last contact of $1 is updated'],
  [/contact later than (.*), and that on the page/g, 'with a contact later than $1 that the page shows too'],
  ['accounts are acknowledged by the server that had come back', 'accounts are acknowledged by the rejoined server'],
  [/(accounts are acknowledged by \S+), alone/g, '$1 without its peer'],
  ['REST tells the alert', 'REST reports the alert'],
  [/(\S+) is registered on its own page/g, 'register $1 in its own GUI'],
  ['Central knows instances and usage', 'Central has the instances and their usage'],
  [/(the database of \S+) takes writes/g, '$1 accepts writes'],
  ['Central is away', 'Central is down'],
  [/Central refuses$/gm, 'Central refuses requests'],
  [/a new account of (\S+) on its own address/g, 'create an account on $1 at its own address'],
  ['is made and activated', 'is created and activated'],
]

const zstack: Rewording[] = [
  [
    /note the states of (?:all hosts and VMs|the hosts and their VMs), and the HA switch/g,
    'save the states of the hosts, their VMs and the HA switch',
  ],
  [
    /: (\S+) to what it was, hosts to what they were, and start the VMs that ran/g,
    ': set $1 to its previous value, set the hosts to their previous states, and start the VMs that were running',
  ],
  ['nothing has to be undone; zsha migrate moves', 'nothing to undo; use zsha migrate if you want to move'],
  [
    /nothing is left to undo on (\S+): the product starts the VM again/g,
    'nothing to undo on $1: the HA suite restarts the VM',
  ],
  ['put the file right', 'correct the file'],
  ['import-config with another', 'import-config with a changed'],
  ['import-config with what there is', 'import-config with the current configuration'],
]

const expressway: Rewording[] = [
  [/(change the configuration on \S+): (\S+) may not register/g, '$1: add $2 to the deny list'],
  [
    'put each schema.DAT.undamaged back in the place of the schema.DAT beside it, and restart its software',
    'copy each schema.DAT.undamaged over the schema.DAT beside it, and restart the software',
  ],
  ['then a restart where the page asks for one', 'then restart if the page asks for it'],
  ['stays away for', 'stays down for'],
  ['leave the cluster alone', 'leave the cluster undisturbed'],
  [/the return of (\S+) has time to be noticed/g, 'wait for the peers to detect that $1 is back'],
  ['a certificate of an unknown authority', 'a certificate from an unknown CA'],
  ['a certificate that has expired', 'an expired certificate'],
  ['a certificate with another name', 'a certificate with the wrong name'],
]

/** The faults and steps that all systems share. */
const generic: Rewording[] = [
  [/cut (\S+) off from every network (\d+) times/g, 'flap all links of $1 $2 times'],
  [/the disk under the database of (\S+) is full/g, 'fill the database disk of $1'],
  [/the disk under the database of (\S+) turns read-only/g, 'make the database disk of $1 read-only'],
  [/a neighbour keeps the disk of (\S+) busy/g, 'saturate the disk of $1 with I/O'],
  [/a neighbour leaves (\S+) (\d+) % of its memory/g, 'leave $1 only $2 % of its memory (at least 48 MiB)'],
  [/the services of (\S+) share (\d+) % of a processor/g, 'throttle the services of $1 to $2 % of one CPU'],
  [/(\S+)'s link to the network (\S+) goes down/g, 'take down the link of $1 to the network $2'],
  [/(\S+) has an IPv6 address beside its IPv4 address/g, 'add an IPv6 address to $1'],
  [/the name server of (\S+) is gone/g, 'DNS queries time out on $1'],
  [/the name server of (\S+) has a wrong address for every name/g, 'DNS returns a wrong address for every name on $1'],
  [/let (\S+) hear nothing of (\S+)/g, 'drop packets from $2 to $1'],
  [/stop (\S+) in good order/g, 'stop $1 gracefully'],
  [/for what (\S+) sends /g, 'for packets from $1 '],
  [' ms of delay', ' ms latency'],
  [' % lost', ' % packet loss'],
  [
    /nothing is left to undo on (\S+); the product decides what runs again/g,
    'nothing to undo on $1; the cluster restarts its own services',
  ],
  ['nothing is left to undo on', 'nothing to undo on'],
  ['nothing undoes it: ', 'it cannot be undone: '],
  ['kill -CONT of its processes', 'kill -CONT PID…'],
  ['with the engine of ', 'with the container engine that runs '],
  ['what its power driver calls thaw', "its power driver's thaw command"],
  [/switch the power of (\S+) off and on: its boot checks/g, 'power-cycle $1, which checks'],
  [', refusing', ', rejecting packets'],
  [/the cluster is left to itself for (\w+)/g, 'wait $1 without intervening'],
  [/an? (\w+) asked for now is acknowledged/g, 'a new $1 is acknowledged'],
  ['that was acknowledged until now', 'acknowledged so far'],
  ['it hangs for', 'keep the service paused for'],
  ['the others go on without it for', 'keep the node off for'],
]

/** Writes the labels of an expectation one way: `active.publicAddress X` is now `active public address: X`. */
export function withPlainLabels(step: string): string {
  return step.replace(/(?<=^ {2}expect .*?: ).*/, fields =>
    fields
      .replaceAll(/(?<=[a-z)])\.(?=[a-z])|: /gi, ' ')
      .replaceAll(/\b[a-z]+(?:[A-Z][a-z]+)+\b/g, key => key.replaceAll(/(?=[A-Z])/g, ' ').toLowerCase()),
  )
}
