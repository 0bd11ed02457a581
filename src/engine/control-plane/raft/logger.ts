/**
 * Receives Raft's log lines, which are worded as in etcd-io/raft. Without a logger, no line is ever
 * formatted.
 */
export interface RaftLogger {
  debug(line: string): void
  info(line: string): void
  warning(line: string): void
  error(line: string): void
}
