// The error for a container engine or host that cannot run a twin. Its message gives the reason and the fix.
export class EngineUnfit extends Error {
  override name = 'EngineUnfit'
}
