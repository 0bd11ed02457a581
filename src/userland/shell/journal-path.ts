/** The systemd journal of a machine, as plain text. `journalctl` reads it wherever it is mounted. */
export const journalPath = '/var/log/journal/system.journal'
