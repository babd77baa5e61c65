// The classes that run a workload module, for callers that give them neither endpoints nor a client's shell.
import type { ClientSettings } from '../systems/generic/client-command.ts'
import * as connections from '../systems/generic/registers/module-connections.ts'
import type { ThreadData } from '../systems/generic/registers/module-messages.ts'
import * as thread from '../systems/generic/registers/module-thread.ts'
import type { WorkloadNode } from '../workload/module-definition.ts'

export class ModuleThread extends thread.ModuleThread {
  constructor(
    data: Omit<ThreadData, 'endpoints'> & Partial<ThreadData>,
    client: ClientSettings = { onThisHost: { folder: process.cwd() } },
  ) {
    super({ endpoints: [], ...data }, client)
  }
}

type Arguments = ConstructorParameters<typeof connections.Connections>

export class Connections extends connections.Connections {
  constructor(definition: Arguments[0], given: Arguments[1] | WorkloadNode[]) {
    const shell = (): Promise<never> => Promise.reject(new Error('these connections were opened without a `shell`'))
    super(definition, Array.isArray(given) ? { nodes: given, endpoints: [], shell } : given)
  }
}
