// Locates a machine's files: in a lab it has its own root, and as a plain process it has the folder in SSM_DISK.
import { join } from 'node:path'

export const onDisk = (path: string): string => join(process.env.SSM_DISK ?? '/', path)
