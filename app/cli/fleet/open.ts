// Opens the fleet's database for one command, and reports database errors as environment errors.
import { databaseTrouble } from '../../fleet/database.ts'
import { Fleet, type FleetOptions } from '../../fleet/jobs.ts'

export async function withFleet<T>(options: FleetOptions, work: (fleet: Fleet) => Promise<T>): Promise<T> {
  try {
    await using fleet = await Fleet.open(options)
    return await work(fleet)
  } catch (error) {
    throw databaseTrouble(error)
  }
}
