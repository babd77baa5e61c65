// Shell commands that test for and delete one of Haywire's nftables tables.

/** Runs `then` if the table exists, and fails if nft cannot tell. `table` is its family and name: `inet haywire_1`. */
export function ifTable(table: string, then: string): string {
  return `tables=$(nft list tables ${table.split(' ')[0]}) || exit 1
if printf '%s\\n' "$tables" | grep -qxF 'table ${table}'; then ${then}; fi`
}

export const deleteTable = (table: string): string => ifTable(table, `nft delete table ${table} || exit 1`)
