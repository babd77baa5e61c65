// The keys of a target file for registers and workload modules.

export interface RegisterKeys {
  onThisHost: {
    /** stores HAYWIRE_VALUE under HAYWIRE_NAME, and exits 0 once that is acknowledged */
    set?: string
    /** prints the value of HAYWIRE_NAME, or nothing if it has none */
    get?: string
  }
  workload?: {
    /** the path of a workload module, which replaces the client commands for records and registers */
    module?: string
    /** how many records the module writes at the same time */
    connections?: number
    /** the endpoints at which clients use the registers; default: all that have an address of their own */
    readAt?: string[]
  }
}
