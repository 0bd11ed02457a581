/** The systemd journal of a machine, as plain text. `journalctl` reads it wherever it is mounted. */
export const journalPath = '/var/log/journal/system.journal'

/** The line that precedes each boot's lines in the journal. */
export const bootHeader = (id: string): string => `-- Boot ${id} --\n`
