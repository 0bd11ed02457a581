import type { Process } from '../../shell/process'

/** PostgreSQL's `DEFAULT_PGSOCKET_DIR`, which differs between builds. */
export const defaultSocketDirectoryOf = ({ variables }: Process): string =>
  variables.has('BITNAMI_APP_NAME') ? '/tmp' : '/var/run/postgresql'

/** Returns the path of the socket if `host` is a directory, or else undefined. */
export const socketOf = (host: string, port: number): string | undefined =>
  host.startsWith('/') ? socketIn(host, port) : undefined

export const socketIn = (directory: string, port: number): string => `${directory}/.s.PGSQL.${port}`
